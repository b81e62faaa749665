using System.Buffers;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>Writes parts of protobuf messages that are encoded already, and what stands between them.</summary>
/// <remarks><para>The output is asked for memory when the last piece is full, not for every part.</para></remarks>
internal ref struct WireWriter(IBufferWriter<byte> output)
{
    // Tag and length, or tag and number.
    private const int LongestHead = 11;

    private Span<byte> _free;
    private int _written;

    /// <summary>Begins a part of a known length.</summary>
    public void WriteLength(byte tag, int length) => WriteHead(tag, (ulong)length);

    /// <summary>Writes a number, unless it is 0.</summary>
    public void WriteNumber(byte tag, long number)
    {
        if (number != 0)
        {
            WriteHead(tag, (ulong)number);
        }
    }

    /// <summary>Writes bytes as they are.</summary>
    public void Write(ReadOnlySpan<byte> bytes)
    {
        while (bytes.Length > _free.Length - _written)
        {
            int fitting = _free.Length - _written;
            bytes[..fitting].CopyTo(_free[_written..]);
            _written += fitting;
            bytes = bytes[fitting..];
            Renew(1);
        }

        bytes.CopyTo(_free[_written..]);
        _written += bytes.Length;
    }

    /// <summary>Writes a message without its tag and length.</summary>
    public void Write(IMessage message)
    {
        Flush();
        message.WriteTo(output);
    }

    /// <summary>Hands over the rest.</summary>
    public void Flush()
    {
        // Kestrel refuses to advance, even by nothing, unless it has given out memory since its last flush.
        if (_written > 0)
        {
            output.Advance(_written);
        }

        _free = [];
        _written = 0;
    }

    private void WriteHead(byte tag, ulong number)
    {
        if (_free.Length - _written < LongestHead)
        {
            Renew(LongestHead);
        }

        _free[_written++] = tag;
        for (; number > 0x7F; number >>= 7)
        {
            _free[_written++] = (byte)(number | 0x80);
        }

        _free[_written++] = (byte)number;
    }

    private void Renew(int atLeast)
    {
        Flush();
        _free = output.GetSpan(atLeast);
    }
}
