using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Files;

/// <summary>The lock of a folder that several processes share. The operating system frees it when its process dies.
/// </summary>
internal static class FolderLock
{
    private const int SharingViolation = unchecked((int)0x80070020);

    /// <summary>Waits until nobody else has it.</summary>
    /// <returns>Whoever disposes it gives the lock back.</returns>
    /// <exception cref="IOException">Others have it all the time, or the folder cannot be used.</exception>
    /// <exception cref="NotSupportedException">The file system has no locks.</exception>
    public static async ValueTask<FileStream> TakeAsync(string folder, TimeProvider time, CancellationToken stop)
    {
        long began = time.GetTimestamp();
        while (true)
        {
            if (Try(Path.Combine(folder, "lock")) is { } held)
            {
                return held;
            }

            if (time.GetElapsedTime(began) >= Limits.DownstreamWait)
            {
                throw new IOException($"Other writers have held {folder} for {Limits.DownstreamWait.TotalSeconds} s.");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(1), time, stop).ConfigureAwait(false);
        }
    }

    private static FileStream? Try(string path)
    {
        FileStream file;
        try
        {
            file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException taken) when (taken.HResult is SharingViolation || Posix.IsTaken(taken.HResult))
        {
            return null;
        }

        // .NET may have taken no lock: it can be told to take none, and goes on if the file system has none.
        bool isHeld = false;
        try
        {
            isHeld = OperatingSystem.IsWindows() || Posix.TryLock(file.SafeFileHandle);
            return isHeld ? file : null;
        }
        finally
        {
            if (!isHeld)
            {
                file.Dispose();
            }
        }
    }
}
