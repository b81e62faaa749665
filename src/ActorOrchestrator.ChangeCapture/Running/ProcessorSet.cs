using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Starts and stops processors until they are what was ordered. The next one of a feed begins when the one
/// before has ended, and so does its handover. For one thread at a time.</summary>
internal sealed class ProcessorSet(CaptureScope scope)
{
    private readonly Dictionary<string, Run> _runs = new(StringComparer.Ordinal);

    /// <summary>Completes when all that were told to stop have ended.</summary>
    public Task Stopped => Task.WhenAll(_runs.Values.Where(run => run.IsStopping).Select(run => run.Ended));

    public void Obey(CaptureProtocol.Obey orders)
    {
        var wanted = orders.Feeds.ToDictionary(order => order.Name, StringComparer.Ordinal);
        foreach ((string name, Run run) in _runs.ToArray())
        {
            if (!wanted.TryGetValue(name, out FeedOrder? order) || !run.Serves(order))
            {
                run.Stop();
            }

            if (run is { IsStopping: true, Ended.IsCompleted: true })
            {
                _runs.Remove(name);
            }
        }

        foreach (FeedOrder order in orders.Feeds)
        {
            if (_runs.GetValueOrDefault(order.Name) is var before and not { IsStopping: false })
            {
                _runs[order.Name] = new Run(scope, order, orders.MayAct, before);
            }
        }
    }

    /// <summary>Ends all at once, without a last write.</summary>
    public void Abort()
    {
        foreach (Run run in _runs.Values)
        {
            run.Abort();
        }
    }

    /// <remarks>Its sources of cancellation have no timer, so they need no disposal.</remarks>
    private sealed class Run
    {
        private readonly FeedOrder _order;
        private readonly Action _stop;
        private readonly Action _abort;
        private volatile Run? _before;

        public Run(CaptureScope scope, FeedOrder order, Func<bool> mayAct, Run? before)
        {
            (CancellationTokenSource stop, CancellationTokenSource abort) = (new(), new());
            (_order, _before, _stop, _abort) = (order, before, stop.Cancel, abort.Cancel);
            Ended = RunAsync();

            async Task RunAsync()
            {
                await (_before?.Ended ?? Task.CompletedTask).ConfigureAwait(false);
                _before = null;
                try
                {
                    await WorkAsync().ConfigureAwait(false);
                }
                catch (Exception bug)
                {
                    _abort();
                    scope.Log.FeedFailed("AO-CAP-8305", order.Name, bug.Message, bug);
                }
            }

            async Task WorkAsync()
            {
                if (order.Handover is not { } handover)
                {
                    await new Processor(scope, order, mayAct).RunAsync(stop.Token, abort.Token).ConfigureAwait(false);
                    return;
                }

                using var either = CancellationTokenSource.CreateLinkedTokenSource(stop.Token, abort.Token);
                await HandoverWriter.WriteAsync(scope, handover, either.Token).ConfigureAwait(false);
            }
        }

        /// <summary>Never fails.</summary>
        public Task Ended { get; }

        public bool IsStopping { get; private set; }

        public bool Serves(FeedOrder order) =>
            (order.Epoch, order.Revision, order.Handover is null)
            == (_order.Epoch, _order.Revision, _order.Handover is null)
            && order.ActorLabels.SequenceEqual(_order.ActorLabels, StringComparer.Ordinal);

        public void Stop()
        {
            IsStopping = true;
            _stop();
        }

        public void Abort()
        {
            IsStopping = true;
            _abort();
            _before?.Abort();
        }
    }
}
