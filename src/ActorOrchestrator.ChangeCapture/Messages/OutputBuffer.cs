using System.Buffers;
using System.Buffers.Text;
using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>Takes the bytes of a full buffer.</summary>
internal delegate void Drain(ReadOnlySpan<byte> bytes);

/// <summary>Gathers what is written, and passes it on whenever it is full: a value of any size needs no more memory.
/// For one thread at a time.</summary>
internal sealed class OutputBuffer(int capacity = 64 << 10)
{
    /// <summary>Of a long value, this much is encoded at a time; a multiple of 3, for base64.</summary>
    private const int SegmentBytes = 600;
    private const int EscapeBytes = 6;
    private const int NumberBytes = 32;

    /// <summary>The least that holds an escaped segment.</summary>
    public const int LeastCapacity = SegmentBytes * EscapeBytes;

    private static readonly SearchValues<byte> Unescaped = SearchValues.Create(
        [.. Enumerable.Range(' ', 0x7F - ' ').Where(code => code is not ('"' or '\\')).Select(code => (byte)code)]);

    private readonly byte[] _bytes = new byte[capacity];
    private Drain _drain = static _ => { };
    private int _length;
    private long _drained;

    /// <summary>Messages are not HTML, so only what JSON requires is escaped, and control characters.</summary>
    public static JavaScriptEncoder Encoder => JavaScriptEncoder.UnsafeRelaxedJsonEscaping;

    /// <summary>Where <see cref="ToSegment"/> puts its results; null for an array each.</summary>
    public ByteArena? Arena { get; set; }

    private Drain Count => field ??= bytes => _drained += bytes.Length;

    /// <summary>For what is small and written once.</summary>
    public static byte[] Once(Action<OutputBuffer> write) =>
        new OutputBuffer(LeastCapacity).ToArray(write, static (buffer, it) => it(buffer));

    /// <summary>Forgets what was not passed on yet.</summary>
    public void Begin(Drain drain) => (_drain, _length) = (drain, 0);

    public void Flush()
    {
        int length = _length;
        _length = 0;
        _drain(_bytes.AsSpan(0, length));
    }

    /// <summary>What does not fit is written twice, first to learn its size: an array that grows by doubling would
    /// need three times as much.</summary>
    /// <exception cref="OutOfMemoryException">It has more than 2 GiB.</exception>
    public byte[] ToArray<T>(T subject, Action<OutputBuffer, T> write) =>
        TryWriteAll(subject, write) ? _bytes[.._length] : WriteAgain(subject, write);

    /// <summary>Like <see cref="ToArray"/>, for bytes that are not needed after their batch.</summary>
    public ArraySegment<byte> ToSegment<T>(T subject, Action<OutputBuffer, T> write) => TryWriteAll(subject, write)
        ? Arena?.Copy(_bytes.AsSpan(0, _length)) ?? _bytes[.._length]
        : WriteAgain(subject, write);

    public void Write(char ascii)
    {
        Room(1)[0] = (byte)ascii;
        _length++;
    }

    public void Write(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > _bytes.Length - _length)
        {
            Flush();
            if (bytes.Length > _bytes.Length)
            {
                _drain(bytes);
                return;
            }
        }

        bytes.CopyTo(_bytes.AsSpan(_length));
        _length += bytes.Length;
    }

    public void WriteNumber(long number)
    {
        Utf8Formatter.TryFormat(number, Room(NumberBytes), out int written);
        _length += written;
    }

    public void WriteFormatted<T>(T value, string? format = null)
        where T : IUtf8SpanFormattable
    {
        value.TryFormat(Room(NumberBytes), out int written, format, CultureInfo.InvariantCulture);
        _length += written;
    }

    /// <summary>As a string of JSON, or its null.</summary>
    public void WriteString(string? text)
    {
        if (text is null)
        {
            Write("null"u8);
        }
        else
        {
            WriteString(Encoding.UTF8.GetBytes(text));
        }
    }

    public void WriteString(ReadOnlySpan<byte> utf8)
    {
        Write('"');
        WriteEscaped(utf8);
        Write('"');
    }

    /// <summary>As the inside of a string of JSON.</summary>
    public void WriteEscaped(ReadOnlySpan<byte> utf8)
    {
        while (utf8.IndexOfAnyExcept(Unescaped) is >= 0 and var plain)
        {
            Write(utf8[..plain]);
            utf8 = utf8[plain..];

            // Quotes are by far the most common, as in JSON columns, and the encoder is slow to start.
            if (utf8[0] is (byte)'"')
            {
                Write("\\\""u8);
                utf8 = utf8[1..];
                continue;
            }

            ReadOnlySpan<byte> segment = utf8[..Math.Min(utf8.Length, SegmentBytes)];
            Encoder.EncodeUtf8(
                segment, Room(segment.Length * EscapeBytes), out int read, out int written,
                isFinalBlock: segment.Length == utf8.Length);
            _length += written;
            utf8 = utf8[read..];
        }

        Write(utf8);
    }

    /// <summary>As a string of JSON.</summary>
    public void WriteBase64(ReadOnlySpan<byte> bytes)
    {
        Write('"');
        for (int read; !bytes.IsEmpty; bytes = bytes[read..])
        {
            Base64.EncodeToUtf8(bytes, Room(2 * SegmentBytes), out read, out int written);
            _length += written;
        }

        Write('"');
    }

    private Span<byte> Room(int bytes)
    {
        if (bytes > _bytes.Length - _length)
        {
            Flush();
        }

        return _bytes.AsSpan(_length);
    }

    private bool TryWriteAll<T>(T subject, Action<OutputBuffer, T> write)
    {
        Begin(Count);
        _drained = 0;
        write(this, subject);
        return _drained is 0;
    }

    private byte[] WriteAgain<T>(T subject, Action<OutputBuffer, T> write)
    {
        byte[] whole = GC.AllocateUninitializedArray<byte>((int)Math.Min(_drained + _length, int.MaxValue));
        int filled = 0;
        Begin(part =>
        {
            part.CopyTo(whole.AsSpan(filled));
            filled += part.Length;
        });
        write(this, subject);
        Flush();
        Begin(Count);
        return whole;
    }
}
