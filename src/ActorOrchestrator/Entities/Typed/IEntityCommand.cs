namespace ActorOrchestrator;

/// <summary>A command for the entities that have this state. A host of theirs does not start without a handler for it.
/// </summary>
/// <typeparam name="TState">As in <c>AddEntities</c>.</typeparam>
public interface IEntityCommand<TState>;

/// <summary>A command whose handler replies.</summary>
/// <typeparam name="TState">As in <c>AddEntities</c>.</typeparam>
/// <typeparam name="TReply">What the handler returns.</typeparam>
/// <example><code>record Debit(long Cents) : IEntityCommand&lt;Wallet, long&gt;;</code></example>
public interface IEntityCommand<TState, TReply> : IEntityCommand<TState>;
