using System.Buffers;

namespace ActorOrchestrator;

/// <summary>Reads and writes the values of a kind of keys.</summary>
/// <remarks>Called on several threads, and again for the same value: it keeps no state.</remarks>
/// <typeparam name="T">The value.</typeparam>
public interface ICodec<T>
{
    /// <summary>Writes a value.</summary>
    void Write(T value, IBufferWriter<byte> to);

    /// <summary>Reads a value. Whatever it throws makes the key malformed, which stops nothing else.</summary>
    T Read(ReadOnlySpan<byte> from);
}
