using System.Net;

namespace ActorOrchestrator.Etcd.Channels.H2;

/// <summary>Tries the addresses of a name, each a moment after the one before, and keeps the first that works
/// (RFC 8305).</summary>
/// <remarks>One after the other would take the whole connect timeout for an address that says nothing.</remarks>
internal static class AddressRace
{
    /// <summary>Connects.</summary>
    /// <param name="addresses">At least one, the best first.</param>
    /// <param name="connect">Is cancelled when another address was faster.</param>
    /// <param name="time">Runs the moment between two tries.</param>
    /// <param name="cancellationToken">Gives all of them up.</param>
    /// <returns>What the first that works has given; what others give later is disposed of.</returns>
    /// <exception cref="Exception">What the last one has failed with.</exception>
    public static async Task<T> RunAsync<T>(
        IReadOnlyList<IPAddress> addresses,
        Func<IPAddress, CancellationToken, Task<T>> connect,
        TimeProvider time,
        CancellationToken cancellationToken)
        where T : IDisposable
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var left = new Queue<IPAddress>(addresses);
        List<Task<T>> running = [];
        try
        {
            while (true)
            {
                TimeSpan headStart = left.Count > 1 ? H2Limits.HeadStart : Timeout.InfiniteTimeSpan;
                var pause = Task.Delay(headStart, time, over.Token);
                if (left.TryDequeue(out IPAddress? address))
                {
                    running.Add(connect(address, over.Token));
                }

                Task first = await Task.WhenAny([pause, .. running]).ConfigureAwait(false);
                if (first == pause)
                {
                    await pause.ConfigureAwait(false);
                    continue;
                }

                var ended = (Task<T>)first;
                _ = running.Remove(ended);
                if (ended.IsCompletedSuccessfully || running.Count + left.Count == 0)
                {
                    return await ended.ConfigureAwait(false);
                }
            }
        }
        finally
        {
            // Who is cancelled ends soon.
#pragma warning disable CA1849 // CancelAsync would need the thread pool, which a keep-alive connection does without.
            over.Cancel();
#pragma warning restore CA1849
            await Task.WhenAll(running.Select(DropAsync)).ConfigureAwait(false);
        }
    }

    private static async Task DropAsync<T>(Task<T> late)
        where T : IDisposable
    {
        try
        {
            (await late.ConfigureAwait(false)).Dispose();
        }
        catch (Exception)
        {
            // It was not needed.
        }
    }
}
