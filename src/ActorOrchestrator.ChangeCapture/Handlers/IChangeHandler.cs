namespace ActorOrchestrator.ChangeCapture;

/// <summary>Handles the changes of a table. Register it with <see cref="FeedBuilder.Handle{T, THandler}"/>.</summary>
/// <typeparam name="T">The record or class that rows are mapped to.</typeparam>
public interface IChangeHandler<T> : IChangeHandler
    where T : class
{
    /// <summary>Handles an insert, an update, a delete, or a row of a snapshot.</summary>
    Task HandleAsync(Change<T> change, CancellationToken cancel);
}

/// <summary>The optional methods of a handler.</summary>
/// <remarks>
/// The handlers of a feed are resolved from a new DI scope for each batch, and are called one at a time, in binlog
/// order. If a call throws, the whole batch is retried in a new scope. Calls are also repeated after a crash, so they
/// must be idempotent. The token fires if the call exceeds <see cref="FeedBuilder.WithTimeout"/>, if the capture has
/// lost the feed, or if it has waited 10 seconds to stop.
/// </remarks>
public interface IChangeHandler
{
    /// <summary>Called at the end of each batch in which the handler was called, before the checkpoint moves. Save your
    /// work here, such as with <c>SaveChangesAsync</c>.</summary>
    Task FlushAsync(CancellationToken cancel) => Task.CompletedTask;

    /// <summary>Called after each transaction that had a change for this handler. A large transaction spans several
    /// batches, and is repeated from its first change after a crash.</summary>
    Task OnTransactionEndAsync(ChangeOrigin transaction, CancellationToken cancel) => Task.CompletedTask;

    /// <summary>Called when a snapshot is complete, for each of this handler's tables in it, including empty ones.
    /// </summary>
    /// <param name="table">Such as <c>shop.orders</c>.</param>
    Task OnSnapshotEndAsync(string table, CancellationToken cancel) => Task.CompletedTask;

    /// <summary>Called when a table was truncated, dropped or renamed. Without this method, the feed waits before
    /// such a statement (AO-CAP-8119), unless <see cref="FeedBuilder.Accept"/> has accepted it.</summary>
    /// <param name="table">Such as <c>shop.orders</c>.</param>
    /// <param name="ts">The rows with a smaller <see cref="Change.Ts"/> are gone.</param>
    Task OnTruncateAsync(string table, long ts, CancellationToken cancel) => Task.CompletedTask;
}
