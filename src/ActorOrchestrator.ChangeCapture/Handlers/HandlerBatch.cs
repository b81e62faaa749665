using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Sources;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>One attempt at a batch: calls the handlers, and collects what goes to jobs and streams.</summary>
internal sealed class HandlerBatch(
    IServiceProvider scope, SinkContext feed, TableCache<QualifiedName, Route[]> routes, BatchProgress progress,
    CancellationToken cancel)
{
    private readonly OrderedDictionary<Type, (HandlerRoute Route, IChangeHandler Instance)> _handlers = [];

    // The call in progress, for messages. It has no change while the handlers are flushed.
    private Route? _route;
    private Change? _change;

    /// <summary>The routes that have had a change of the open transaction, in this batch or an earlier one.</summary>
    public required HashSet<HandlerRoute> InTransaction { get; init; }

    public List<JobCommand> Commands { get; } = [];

    public List<(StreamQueue Queue, object Change)> Elements { get; } = [];

    private string Step => _change switch
    {
        null => "in FlushAsync",
        { Detail: Signal.End } => "in OnTransactionEndAsync",
        { Detail: Signal.SnapshotEnd } => "in OnSnapshotEndAsync",
        var change => $"on a change of {change.Table} ({change.Kind})",
    };

    /// <exception cref="SinkException">A handler has thrown, or a row cannot be mapped or routed.</exception>
    public async Task RunAsync(ReadOnlyMemory<Change> changes)
    {
        progress.WaitFor(() => $"{_route?.Name} is still busy {Step}.");
        try
        {
            for (int at = 0; at < changes.Length; at++)
            {
                (_route, _change) = (null, changes.Span[at]);
                await DispatchAsync(_change).ConfigureAwait(false);
            }

            _change = null;
            await CallAsync(_handlers.Values.Select(handler => handler.Route), handler => handler.FlushAsync(cancel))
                .ConfigureAwait(false);
        }
        catch (Exception failure) when (_route is not null && !cancel.IsCancellationRequested)
        {
            throw Explain(failure, changes.ToArray());
        }
    }

    private Task DispatchAsync(Change change) => change switch
    {
        { Detail: Signal.End } => EndTransactionAsync(change.Origin),
        { Detail: Signal.SnapshotEnd } =>
            CallAsync(HandlersOf(change), handler => handler.OnSnapshotEndAsync($"{change.Table}", cancel)),
        { Kind: ChangeKind.Truncate } => TruncateAsync(change),
        _ => DispatchRowAsync(change),
    };

    private async Task DispatchRowAsync(Change change)
    {
        foreach (Route route in RoutesOf(change))
        {
            Enter(route);
            switch (route)
            {
                case HandlerRoute handler:
                    await handler.Handle(InstanceOf(handler), change, cancel).ConfigureAwait(false);
                    if (change.Kind is not ChangeKind.Snapshot)
                    {
                        InTransaction.Add(handler);
                    }

                    break;
                case ActorRoute actors:
                    Commands.AddRange(actors.Map(scope, change));
                    break;
                case StreamRoute stream:
                    Elements.Add((stream.Queue, stream.Map(change)));
                    break;
            }
        }
    }

    private async Task EndTransactionAsync(ChangeOrigin transaction)
    {
        await CallAsync(InTransaction, handler => handler.OnTransactionEndAsync(transaction, cancel))
            .ConfigureAwait(false);
        InTransaction.Clear();
    }

    private Task TruncateAsync(Change change)
    {
        HandlerRoute[] handlers = [.. HandlersOf(change).Where(route => route.TakesTruncates)];
        InTransaction.UnionWith(handlers);
        return CallAsync(handlers, handler => handler.OnTruncateAsync($"{change.Table}", change.Ts, cancel));
    }

    private async Task CallAsync(IEnumerable<HandlerRoute> handlers, Func<IChangeHandler, Task> call)
    {
        foreach (HandlerRoute route in handlers.DistinctBy(route => route.Handler))
        {
            Enter(route);
            await call(InstanceOf(route)).ConfigureAwait(false);
        }
    }

    private void Enter(Route route)
    {
        cancel.ThrowIfCancellationRequested();
        feed.RequireSession();
        _route = route;
        progress.Step();
    }

    private IChangeHandler InstanceOf(HandlerRoute route)
    {
        if (!_handlers.TryGetValue(route.Handler, out (HandlerRoute Route, IChangeHandler Instance) handler))
        {
            _handlers[route.Handler] = handler = (route, (IChangeHandler)scope.GetRequiredService(route.Handler));
        }

        return handler.Instance;
    }

    private IEnumerable<HandlerRoute> HandlersOf(Change change) => RoutesOf(change).OfType<HandlerRoute>();

    private Route[] RoutesOf(Change change) => routes[change.Table.Id] is [_, ..] found
        ? found
        : throw new SinkException(
            $"This process has no handler for {change.Table}. Deploy one, or remove the table from the feed.");

    private SinkException Explain(Exception failure, Change[] changes)
    {
        string reason = $"{_route!.Name} failed {Step}. {failure.GetType().Name}: {failure.Message}";

        // EF Core and HttpClient keep the actual error in an inner exception.
        if (failure.GetBaseException() is var cause && cause != failure)
        {
            reason += $" {cause.GetType().Name}: {cause.Message}";
        }

        if (_change is not null)
        {
            reason += SourceAdvice.Skip(feed.Feed, _change.Origin);
        }
        else if (changes.DistinctBy(change => change.Origin.Id, StringComparer.Ordinal).Count() is 1)
        {
            IEnumerable<string> tables = changes.Where(change => !change.IsSignal).Select(change => $"{change.Table}")
                .Distinct(StringComparer.Ordinal).Take(Limits.Notes);
            reason += tables.Any() ? $" It had changes of {string.Join(", ", tables)}." : "";
            reason += SourceAdvice.Skip(feed.Feed, changes[0].Origin);
        }

        var requested = failure as SinkException;
        return new SinkException(reason, requested?.IsFinal ?? false, failure)
        {
            RetryAfter = requested?.RetryAfter ?? TimeSpan.Zero,
            IsOfFlush = _change is null,
        };
    }
}
