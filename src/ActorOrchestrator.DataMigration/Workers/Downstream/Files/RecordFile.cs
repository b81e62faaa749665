using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;
using ActorOrchestrator.EtcdServer.Storage;
using Microsoft.Win32.SafeHandles;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Files;

/// <summary>A file of records, each with its length and a checksum. The last one may be torn: whoever wrote it
/// has died.</summary>
internal sealed class RecordFile : IDisposable
{
    private const int HeadBytes = 8;
    private readonly SafeFileHandle _file;
    private readonly string _path;

    /// <param name="path">Created if there is none.</param>
    public RecordFile(string path)
    {
        _path = path;
        _file = File.OpenHandle(
            path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);
    }

    /// <summary>Behind the last record that was read or written.</summary>
    public long Offset { get; set; }

    /// <returns>Null at the end, and where a torn record begins.</returns>
    /// <exception cref="InvalidDataException">A record is broken, and others follow.</exception>
    public byte[]? Read()
    {
        Span<byte> head = stackalloc byte[HeadBytes];
        long length = RandomAccess.GetLength(_file);
        if (length - Offset < HeadBytes || RandomAccess.Read(_file, head, Offset) < HeadBytes)
        {
            return null;
        }

        int size = BinaryPrimitives.ReadInt32LittleEndian(head);
        long end = Offset + HeadBytes + size;
        if (size <= 0 || end > length)
        {
            return null;
        }

        byte[] record = new byte[size];
        int read = RandomAccess.Read(_file, record, Offset + HeadBytes);
        if (read < size || Checksum(record) != BinaryPrimitives.ReadUInt32LittleEndian(head[4..]))
        {
            return end == length
                ? null
                : throw new InvalidDataException($"{_path} is damaged at byte {Offset}, before the end of the file.");
        }

        Offset = end;
        return record;
    }

    /// <summary>Writes behind the last record; what was torn there goes.</summary>
    public void Append(ReadOnlySpan<byte> record)
    {
        byte[] bytes = new byte[HeadBytes + record.Length];
        BinaryPrimitives.WriteInt32LittleEndian(bytes, record.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(4), Checksum(record));
        record.CopyTo(bytes.AsSpan(HeadBytes));
        if (RandomAccess.GetLength(_file) != Offset)
        {
            RandomAccess.SetLength(_file, Offset);
        }

        RandomAccess.Write(_file, bytes, Offset);
        Offset += bytes.Length;
    }

    public void Flush(DiskFlush flush) => flush.File(_file, _path);

    /// <summary>Removes all from an offset on.</summary>
    public void CutAt(long offset)
    {
        RandomAccess.SetLength(_file, offset);
        Offset = offset;
    }

    public void Dispose() => _file.Dispose();

    public static uint Checksum(ReadOnlySpan<byte> bytes)
    {
        uint sum = uint.MaxValue;
        ReadOnlySpan<ulong> words = MemoryMarshal.Cast<byte, ulong>(bytes);
        foreach (ulong word in words)
        {
            sum = BitOperations.Crc32C(sum, word);
        }

        foreach (byte last in bytes[(words.Length * sizeof(ulong))..])
        {
            sum = BitOperations.Crc32C(sum, last);
        }

        return sum;
    }
}
