namespace ActorOrchestrator.Cli;

/// <summary>Writes to a pipe with blocking calls only, as the asynchronous methods of <see cref="Stream"/> do.
/// </summary>
/// <remarks>The pipe's own asynchronous methods leave it non-blocking for all programs that share it.</remarks>
internal sealed class BlockingOutput(Stream pipe) : Stream
{
    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        try
        {
            pipe.Write(buffer);
        }
        catch (IOException failure)
        {
            // A blocking pipe fails only without a reader. The error varies with the system, and with whether a part of
            // the bytes was written.
            throw new OutputClosedException(failure);
        }
    }

    public override void Flush() => pipe.Flush();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();
}
