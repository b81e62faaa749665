using System.Buffers.Binary;
using System.Runtime.InteropServices;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Peers;

namespace ActorOrchestrator.EtcdServer.Peering;

/// <summary>Reads the frames of a member that has called, and answers its requests for an echo.</summary>
/// <param name="stream">Greetings were exchanged on it.</param>
/// <param name="member">Who has called.</param>
/// <param name="core">Takes the frames, and may work on them on this thread.</param>
/// <param name="setting">The limits.</param>
internal sealed class PeerCaller(Stream stream, ulong member, MemberCore core, PeerSetting setting)
{
    private const int BufferBytes = 64 << 10;

    // A buffer that one large request has grown is not kept.
    private const int BufferBytesKept = 4 << 20;

    private readonly List<PeerFrame> _frames = [];
    private readonly byte[] _echo = new byte[sizeof(long)];
    private byte[] _buffer = new byte[BufferBytes];
    private int _filled;
    private bool _isPinged;

    /// <summary>Reads until the connection ends.</summary>
    /// <param name="silence">Closes the connection when it is cancelled; put off for as long as bytes come.</param>
    /// <exception cref="InvalidDataException">A frame is damaged or too large.</exception>
    public async Task RunAsync(CancellationTokenSource silence)
    {
        Metrics.Figure received = setting.Metrics.Peers.Of(member).Received;
        long echoed = setting.Time.GetTimestamp();
        while (await stream.ReadAsync(_buffer.AsMemory(_filled), CancellationToken.None).ConfigureAwait(false)
            is > 0 and var count)
        {
            received.Add(count);
            _filled += count;
            Parse();

            // On a slow line the request may stand behind many frames: an echo of 0 shows that they arrive.
            if (_isPinged || setting.Time.GetElapsedTime(echoed) > 2 * setting.ElectionTimeout)
            {
                silence.CancelAfter(2 * setting.Patience);
                await stream.WriteAsync(_echo, CancellationToken.None).ConfigureAwait(false);
                Array.Clear(_echo);
                (_isPinged, echoed) = (false, setting.Time.GetTimestamp());
            }

            core.Receive(member, CollectionsMarshal.AsSpan(_frames));
            _frames.Clear();
        }
    }

    private void Parse()
    {
        ReadOnlySpan<byte> rest = _buffer.AsSpan(0, _filled);
        int needed = 0;
        while (rest.Length >= PeerCodec.PrefixBytes && rest.Length >= (needed = SizeOfFirst(rest)))
        {
            Take(rest[PeerCodec.PrefixBytes..needed]);
            rest = rest[needed..];
            needed = 0;
        }

        // It grows as the bytes come, not as a length promises them.
        byte[] next = rest.Length == _buffer.Length ? new byte[Math.Min(needed, 2L * _buffer.Length)]
            : rest.IsEmpty && _buffer.Length > BufferBytesKept ? new byte[BufferBytes]
            : _buffer;
        if (next != _buffer || rest.Length < _filled)
        {
            rest.CopyTo(next);
        }

        (_buffer, _filled) = (next, rest.Length);
    }

    private int SizeOfFirst(ReadOnlySpan<byte> bytes) =>
        BinaryPrimitives.ReadInt32LittleEndian(bytes) is > 0 and var length && length <= setting.BytesMax
            ? PeerCodec.PrefixBytes + length
            : throw new InvalidDataException("a frame is larger than this member's largest request allows");

    private void Take(ReadOnlySpan<byte> bytes)
    {
        if (bytes is [0, ..] && bytes.Length >= PeerLink.PingBytes)
        {
            bytes[1..PeerLink.PingBytes].CopyTo(_echo);
            _isPinged = true;
        }
        else if (PeerCodec.Read(bytes) is { } frame)
        {
            _frames.Add(frame);
        }
    }
}
