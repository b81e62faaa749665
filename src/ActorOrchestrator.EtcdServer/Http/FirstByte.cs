using System.IO.Pipelines;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Looks at what a client says first, and leaves it to whoever reads next.</summary>
internal static class FirstByte
{
    private const byte TlsHandshake = 0x16;

    /// <summary>Waits for it.</summary>
    /// <returns>Whether the client speaks TLS.</returns>
    /// <exception cref="IOException">The client has gone without a word, as probes of load balancers do.</exception>
    public static async ValueTask<bool> IsTlsAsync(PipeReader input, CancellationToken cancelled)
    {
        ReadResult read = await input.ReadAsync(cancelled).ConfigureAwait(false);
        if (read.Buffer.IsEmpty)
        {
            throw new IOException("The client sent no data.");
        }

        bool isTls = read.Buffer.FirstSpan[0] == TlsHandshake;

        // What was not looked at is there at once.
        input.AdvanceTo(read.Buffer.Start);
        return isTls;
    }
}
