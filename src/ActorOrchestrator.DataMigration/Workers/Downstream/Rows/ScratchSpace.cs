using ActorOrchestrator.DataMigration.Workers.Downstream.Files;
using Microsoft.Win32.SafeHandles;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Rows;

/// <summary>Disk space of one process for the rows that do not fit into memory. One thread writes at a time.</summary>
/// <remarks>The files have no names, so a crash leaves none. States are immutable and may be read for as long as they
/// are held; a file is therefore closed by the garbage collector, once no state refers to it.</remarks>
/// <param name="folder">That of the downstream: the system's temporary folder is often in memory.</param>
/// <param name="memoryBytes">See <see cref="Limits.DownstreamMemory"/>.</param>
internal sealed class ScratchSpace(string folder, long memoryBytes)
{
    private Extent? _last;

    public long MemoryBytes => memoryBytes;

    public Extent Write(ReadOnlySpan<byte> bytes)
    {
        (SafeFileHandle file, long offset) = _last is { } last && last.Offset + last.Length < Limits.DownstreamScratch
            ? (last.File, last.Offset + last.Length)
            : (Create(), 0);
        RandomAccess.Write(file, bytes, offset);
        _last = new Extent(file, offset, bytes.Length, RecordFile.Checksum(bytes));
        return _last.Value;
    }

    private SafeFileHandle Create()
    {
        string path = Path.Combine(folder, $"scratch-{Path.GetRandomFileName()}");
        SafeFileHandle file = File.OpenHandle(path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.Delete);
        File.Delete(path);
        return file;
    }
}

/// <summary>Bytes in a scratch file. They never change, and any thread may read them.</summary>
internal readonly record struct Extent(SafeFileHandle File, long Offset, int Length, uint Checksum)
{
    /// <exception cref="IOException">The disk does not return what was written.</exception>
    public ReadOnlyMemory<byte> Read(byte[] buffer)
    {
        Memory<byte> bytes = buffer.AsMemory(0, Length);
        return RandomAccess.Read(File, bytes.Span, Offset) == Length && RecordFile.Checksum(bytes.Span) == Checksum
            ? bytes
            : throw new IOException("A scratch file is damaged; check the disk, then restart this process.");
    }
}
