namespace ActorOrchestrator.Cli.Commands;

/// <summary>Asks etcd now and then while a verb waits for news: without that, a server that is gone looks like one at
/// which nothing happens.</summary>
internal sealed class Heartbeat : IAsyncDisposable
{
    private readonly Call _call;
    private readonly Func<CancellationToken, Task> _ask;
    private readonly CancellationTokenSource _over;
    private readonly Task _beating;

    private Heartbeat(Call call, Func<CancellationToken, Task> ask, CancellationToken stop)
    {
        (_call, _ask) = (call, ask);
        _over = CancellationTokenSource.CreateLinkedTokenSource(stop);
        _beating = BeatAsync(_over.Token);
    }

    /// <summary>Asks until it is disposed of.</summary>
    /// <param name="call">Whose errors are written.</param>
    /// <param name="ask">An ordinary request that needs the same rights as what the verb waits for. The verb has made
    /// one itself before, and has failed if that did.</param>
    /// <param name="stop">Ctrl+C.</param>
    public static Heartbeat Start(Call call, Func<CancellationToken, Task> ask, CancellationToken stop) =>
        new(call, ask, stop);

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        _over.Cancel();
        return new ValueTask(EndAsync());
    }

    private async Task EndAsync()
    {
        await _beating.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _over.Dispose();
    }

    private async Task BeatAsync(CancellationToken over)
    {
        for (bool isLost = false; ;)
        {
            await Task.Delay(Limits.Heartbeat, _call.Shell.Time, CancellationToken.None).WaitAsync(over);
            try
            {
                await _ask(over);
                if (isLost)
                {
                    _call.Progress("etcd is reachable again.");
                }

                isLost = false;
            }
            catch (EtcdException failure)
            {
                // Once is enough: the client goes on trying, and loses nothing that happens meanwhile.
                if (!isLost)
                {
                    _call.Warn(Fault.Of(failure) with
                    {
                        Workaround = "Resuming as soon as etcd is reachable again; press Ctrl+C to stop.",
                    });
                }

                isLost = true;
            }
        }
    }
}
