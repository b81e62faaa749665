using System.Buffers;

namespace ActorOrchestrator;

/// <summary>Reads and writes the values of a kind of keys.</summary>
/// <remarks>Must be stateless: it is called on several threads, and repeatedly for the same value.</remarks>
/// <typeparam name="T">The value.</typeparam>
public interface ICodec<T>
{
    /// <summary>Writes a value.</summary>
    void Write(T value, IBufferWriter<byte> to);

    /// <summary>Reads a value. If it throws, the key is treated as malformed; other keys are unaffected.</summary>
    T Read(ReadOnlySpan<byte> from);
}
