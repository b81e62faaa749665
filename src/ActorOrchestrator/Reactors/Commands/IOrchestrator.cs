using Akka.Actor;

namespace ActorOrchestrator;

/// <summary>An orchestrator, as applications see it. Registered under its name; also without a name when there is one.
/// </summary>
/// <example><code>
/// WriteResult result = await orchestrator.PutAsync(Stock, "tea", 5);
/// OrchestratorStatus status = await orchestrator.AskAsync(new OrchestratorProtocol.GetStatus());
/// </code></example>
public interface IOrchestrator
{
    /// <summary>Its name.</summary>
    string Name { get; }

    /// <summary>Whether this process leads.</summary>
    ILeadership Leadership { get; }

    /// <summary>The orchestrator's actor, for use with Tell instead of Ask.</summary>
    IActorRef Ref { get; }

    /// <summary>Sends a command and waits for the reply; see <see cref="OrchestratorProtocol"/>.</summary>
    /// <exception cref="TimeoutException">AO-ORC-0105: no answer in time. The command may still take
    /// effect.</exception>
    ValueTask<TReply> AskAsync<TReply>(ICommand<TReply> command, CancellationToken cancel = default)
        where TReply : class;

    /// <summary>
    /// Streams events from now on. A reader that lags by 1,024 events loses the oldest, and is notified.
    /// </summary>
    IAsyncEnumerable<OrchestratorEvent> EventsAsync(CancellationToken cancel = default);
}
