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

    /// <summary>Carries what this program does not understand of a stored value into the one that replaces it. Called
    /// when a patch changes a value; a codec that wraps another one passes it on.</summary>
    /// <param name="stored">The old value, which <see cref="Read"/> has accepted.</param>
    /// <param name="written">What <see cref="Write"/> has made of the new one.</param>
    /// <returns>What is stored. The default is <paramref name="written"/>.</returns>
    ReadOnlySpan<byte> KeepUnknown(ReadOnlySpan<byte> stored, ReadOnlySpan<byte> written) => written;
}
