namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>All that the server knows of files. Paths are those of the system.</summary>
/// <remarks>
/// <para>Thread-safe. Each member may throw <see cref="IOException"/> and
/// <see cref="UnauthorizedAccessException"/>.</para>
/// <para>What is written is safe from a power cut once the file was flushed; that a file has its name, or has none any
/// more, once its folder was.</para>
/// </remarks>
internal interface IDisk
{
    /// <summary>Opens a file that is there.</summary>
    /// <returns>Null if there is none.</returns>
    IDiskFile? Open(string path, FileAccess access);

    /// <summary>Makes an empty file, in place of one that is there.</summary>
    IDiskFile Create(string path);

    /// <summary>Gives a file another name in the same folder, in one step and in place of one that has it.</summary>
    void Rename(string from, string to);

    /// <summary>Removes a file if it is there. Who has it open can go on.</summary>
    void Delete(string path);

    /// <summary>The names in a folder, in the order of their bytes; none if there is no such folder.</summary>
    ImmutableArray<string> List(string folder);

    /// <summary>Makes a folder, if need be with those above it, so that it outlives a power cut.</summary>
    void CreateFolder(string folder);

    /// <summary>Waits until the names in a folder are on the disk.</summary>
    void FlushFolder(string folder);

    /// <summary>Takes a lock that ends with the process at the latest.</summary>
    /// <param name="path">A file that is made for it and stays.</param>
    /// <param name="owner">Who has the lock, if it is taken: a process id, or 0 if that is not known.</param>
    /// <returns>Gives the lock back; null if it is taken.</returns>
    /// <exception cref="NotSupportedException">There are no locks here.</exception>
    IDisposable? TryLock(string path, out int owner);
}

/// <summary>An open file.</summary>
/// <remarks><para>Several threads may read at a time, and beside one that writes.</para></remarks>
internal interface IDiskFile : IDisposable
{
    /// <summary>How many bytes it has.</summary>
    long Length { get; }

    /// <summary>Reads until the buffer is full or the file ends.</summary>
    /// <returns>How many bytes were read.</returns>
    int Read(Span<byte> buffer, long offset);

    /// <summary>Writes all of it. Between the end of the file and a later offset there are zeros.</summary>
    void Write(ReadOnlySpan<byte> data, long offset);

    /// <summary>Cuts the file.</summary>
    void SetLength(long length);

    /// <summary>Waits until everything that was written is on the disk.</summary>
    void Flush();
}
