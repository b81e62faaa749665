using System.Diagnostics;
using ActorOrchestrator.Cli.Windows;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>Ends a process when this one is gone, even if it was killed and could do nothing any more.</summary>
/// <remarks>A shell reads from a pipe whose other end this process holds. The pipe is closed by the system.
/// On Windows, a job object does the same. <see cref="ProcessStartInfo.KillOnParentExit"/> cannot replace either: macOS
/// lacks it, and under Wine 8, where the tests for Windows run, it made the start of a node fail.</remarks>
internal sealed class Watchdog : IDisposable
{
    // $0 is the process to end: at once, since nobody is left who would wait for it. A signal to all processes of a
    // service reaches the shell too, and must not end it before its time.
    private const string Script = "trap '' INT TERM HUP; read -r _; kill -KILL \"$0\" 2>/dev/null";

    private readonly Process? _shell;

    private Watchdog(Process? shell) => _shell = shell;

    /// <summary>Begins to watch over a process.</summary>
    public static Watchdog Of(Process process)
    {
        if (OperatingSystem.IsWindows())
        {
            JobObject.Add(process);
            return new Watchdog(shell: null);
        }

        return new Watchdog(Process.Start(new ProcessStartInfo("/bin/sh", ["-c", Script, $"{process.Id}"])
        {
            RedirectStandardInput = true,
            UseShellExecute = false,

            // In the process group of ao dev, the shell would be killed together with it, as by "kill -9 %1".
            StartDetached = true,
        }));
    }

    /// <summary>Ends the watch; the process goes on.</summary>
    public void Dispose()
    {
        _shell?.Kill();
        _shell?.Dispose();
    }
}
