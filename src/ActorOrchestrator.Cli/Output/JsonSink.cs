using System.Buffers;
using System.Text;

namespace ActorOrchestrator.Cli.Output;

/// <summary>Passes JSON on while it is being written, so that a long document is never in memory as a whole.</summary>
/// <remarks>The decoder keeps a character that is split between two parts.</remarks>
internal sealed class JsonSink(TextWriter output) : IBufferWriter<byte>
{
    private readonly Decoder _decoder = Encoding.UTF8.GetDecoder();
    private readonly ArrayBufferWriter<byte> _bytes = new(16 * 1024);
    private readonly ArrayBufferWriter<char> _text = new();

    public Memory<byte> GetMemory(int sizeHint = 0) => _bytes.GetMemory(sizeHint);

    public Span<byte> GetSpan(int sizeHint = 0) => _bytes.GetSpan(sizeHint);

    public void Advance(int count)
    {
        // Nothing advances in _bytes, because a writer that is disposed after a failed write repeats this call.
        _text.ResetWrittenCount();
        _decoder.Convert(_bytes.GetSpan()[..count], _text, flush: false, out _, out _);
        output.Write(_text.WrittenSpan);
    }
}
