using ActorOrchestrator.Activations;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Running;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>The sink of a feed that goes to handlers, jobs and streams. It runs each batch on the thread pool under a
/// watchdog, so application code that blocks cannot keep the feed from reporting its status or from stopping.</summary>
internal sealed class HandlerSink(
    ImmutableArray<Route> routes, TimeSpan timeout, IServiceProvider services, SinkContext feed) : IChangeSink
{
    private readonly TableCache<QualifiedName, Route[]> _routes =
        new(table => [.. routes.Where(route => route.Tables.Matches(table))]);

    private readonly JobSender _jobs = new(feed);
    private volatile BatchProgress _progress = new();
    private HashSet<HandlerRoute> _inTransaction = [];
    private bool _isRetry;

    // After a failed flush: how many changes of the batch are delivered, and how many of the next ones have failed.
    private int _delivered;
    private int? _suspects;

    public ImmutableArray<Route> Routes => routes;

    /// <summary>Null in a test.</summary>
    public SchemaWatch? Schema { get; set; }

    /// <summary>Whether a batch has failed that the next review may repair.</summary>
    public bool NeedsReview { get; private set; }

    /// <summary>Takes a failure that is not thrown, because a part of its batch is tried at once.</summary>
    public Action<Exception> OnSplit { get; set; } = static _ => { };

    public bool WantsTransactionEnds { get; } = AnyImplements(routes, nameof(IChangeHandler.OnTransactionEndAsync));

    public bool WantsSnapshotEnds { get; } = AnyImplements(routes, nameof(IChangeHandler.OnSnapshotEndAsync));

    /// <inheritdoc cref="BatchProgress.WaitsFor"/>
    public string? WaitsFor => _progress.WaitsFor;

    /// <summary>Fires when the feed begins to stop.</summary>
    public CancellationToken Stopping { get; set; }

    public async ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
    {
        if (feed.StatusKey is { } status && !batch.IsEmpty)
        {
            // The batch is delivered again until the stored checkpoint has reached its last change.
            RetriedWork.Current =
                new RetriedWork(new IdHold([status]) { Member = ["checkpoint", "ts"], Below = batch.Span[^1].Ts });
        }

        try
        {
            await DeliverInPartsAsync(Schema?.Upgrades.Apply(batch) ?? batch, cancel).ConfigureAwait(false);
        }
        catch (SinkException failure) when (Schema is not null
            && failure.InnerException is KeyNotFoundException or InvalidCastException or FormatException)
        {
            // The row may be older than the migration that this code was deployed with.
            _progress.WaitFor(() => $"{failure.Message} The feed is searching the binlog for a later migration.");
            NeedsReview = await Schema.FindsNewStatementAsync(cancel).ConfigureAwait(false);
            throw;
        }
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>A misspelled name would otherwise look like a quiet table. It is not an error, because a migration may
    /// create the table later.</summary>
    public IEnumerable<string> DescribeUnusedRoutes(IEnumerable<QualifiedName> tables) =>
        from route in routes
        where !tables.Where(feed.Spec.Filter.Passes).Any(route.Tables.Matches)
        select $"{route.Name} gets no changes yet, because no table of the feed matches {route.Tables}.";

    private static bool AnyImplements(ImmutableArray<Route> routes, string method) =>
        routes.OfType<HandlerRoute>().Any(route => route.Implements(method));

    /// <returns>The length of the first half of their transactions; 0 if there is only one.</returns>
    private static int FirstHalfOf(ReadOnlySpan<Change> changes)
    {
        List<int> starts = [0];
        for (int at = 1; at < changes.Length; at++)
        {
            if (!string.Equals(changes[at].Origin.Id, changes[at - 1].Origin.Id, StringComparison.Ordinal))
            {
                starts.Add(at);
            }
        }

        return starts[starts.Count / 2];
    }

    /// <summary>A failed flush does not tell which change it has refused. So the batch is halved until one transaction
    /// fails, which the status can name. A retry, which has the same batch, continues there.</summary>
    private async Task DeliverInPartsAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
    {
        while (_delivered < batch.Length)
        {
            ReadOnlyMemory<Change> part = batch.Slice(_delivered, _suspects ?? (batch.Length - _delivered));
            try
            {
                await AttemptAsync(part, cancel).ConfigureAwait(false);
                _delivered += part.Length;
                _suspects = null;
            }
            catch (SinkException failure)
                when (failure is { IsOfFlush: true, RetryAfter.Ticks: 0 } && FirstHalfOf(part.Span) > 0)
            {
                if (part.Length == batch.Length)
                {
                    OnSplit(failure);
                }

                _suspects = FirstHalfOf(part.Span);
            }
        }

        _delivered = 0;
    }

    private async Task AttemptAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
    {
        using var attempt = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        CancellationToken token = attempt.Token;
        _progress = new BatchProgress();
        Task work = Task.Run(() => DeliverAsync(batch, token), token).WaitAsync(cancel);
        string? stall = await WatchAsync(work).ConfigureAwait(false);
        _isRetry = true;
        if (stall is not null || cancel.IsCancellationRequested)
        {
            await attempt.CancelAsync().ConfigureAwait(false);
        }

        try
        {
            // Even after a timeout: a retry must not run beside a handler that ignores its token.
            await work.ConfigureAwait(false);
            _isRetry = false;
        }
        catch (Exception failure) when (stall is not null && !cancel.IsCancellationRequested)
        {
            throw new SinkException(stall, innerException: failure);
        }
    }

    /// <returns>Why the work is given up; null if it has ended.</returns>
    private async Task<string?> WatchAsync(Task work)
    {
        (long steps, long advancedAt) = (0, feed.Time.GetTimestamp());
        while (true)
        {
            await work.WaitAsync(Limits.StatusInterval / 2, feed.Time)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (work.IsCompleted)
            {
                return null;
            }

            if (_progress.Steps != steps)
            {
                (steps, advancedAt) = (_progress.Steps, feed.Time.GetTimestamp());

                // The error of a failed batch stays in the status until a retry has succeeded.
                if (!_isRetry)
                {
                    feed.Answered(0);
                }
            }
            else if (feed.Time.GetElapsedTime(advancedAt) >= timeout && WaitsFor is { } stall)
            {
                return $"{stall} The batch timed out after {timeout} (WithTimeout).";
            }
            else if (Stopping.IsCancellationRequested && _progress.LacksConsumer)
            {
                // A host usually stops its streams before its feeds, and should not wait for them.
                return "The feed is stopping, and its stream has no consumer. The batch will be sent again.";
            }
        }
    }

    private async Task DeliverAsync(ReadOnlyMemory<Change> changes, CancellationToken cancel)
    {
        HandlerBatch batch;
        AsyncServiceScope scope = services.CreateAsyncScope();
        await using (scope.ConfigureAwait(false))
        {
            batch = new HandlerBatch(scope.ServiceProvider, feed, _routes, _progress, cancel)
            {
                InTransaction = [.. _inTransaction],
            };
            await batch.RunAsync(changes).ConfigureAwait(false);
        }

        await _jobs.SendAsync(batch.Commands, _progress, cancel).ConfigureAwait(false);
        foreach (IGrouping<StreamQueue, object> stream in batch.Elements.GroupBy(one => one.Queue, one => one.Change))
        {
            await stream.Key.DeliverAsync([.. stream], _progress, cancel).ConfigureAwait(false);
        }

        _jobs.EndBatch();
        _inTransaction = batch.InTransaction;
    }
}
