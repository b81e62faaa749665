using System.Diagnostics;

namespace ActorOrchestrator.TestSupport;

/// <summary>Flushes that fail.</summary>
public static class FailingDisk
{
    /// <summary>What a flush calls first, so that it fails for some paths.</summary>
    public static Action<string> At(Func<string, bool> fails) => path =>
    {
        if (fails(path))
        {
            throw new IOException($"Input/output error : '{path}'");
        }
    };

    /// <summary>Makes a file that takes a few kilobytes, and whose fsync the kernel refuses: a named pipe.</summary>
    /// <returns>Its reader, without which no writer can open it.</returns>
    public static IDisposable CreateFile(string path)
    {
        using (var mkfifo = Process.Start("mkfifo", [path]))
        {
            mkfifo.WaitForExit();
            Assert.Equal(0, mkfifo.ExitCode);
        }

        return File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
    }
}
