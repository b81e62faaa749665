using System.Diagnostics;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>Ends a process when this one is gone, even if it was killed and could do nothing any more.</summary>
/// <remarks>A shell reads from a pipe whose other end this process holds. The pipe is closed by the system.
/// <see cref="ProcessStartInfo.KillOnParentExit"/> does the same on Windows and Linux, but not on macOS. Linux uses the
/// shell too, so that its tests cover what macOS runs.</remarks>
internal sealed class Watchdog(Process process) : IDisposable
{
    // $0 is the process to end: at once, since nobody is left who would wait for it. Signals of the terminal reach the
    // shell, too, and must not end it before its time.
    private const string Script = "trap '' INT TERM HUP; read -r _; kill -KILL \"$0\" 2>/dev/null";

    private readonly Process _shell = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", Script, $"{process.Id}"])
    {
        RedirectStandardInput = true,
        UseShellExecute = false,
    })!;

    /// <summary>Ends the watch; the process goes on.</summary>
    public void Dispose()
    {
        _shell.Kill();
        _shell.Dispose();
    }
}
