using System.ComponentModel;
using Akka.Actor;
using Akka.Event;

namespace ActorOrchestrator;

/// <summary>A message that never leaves its process. It may hold functions and references, so Akka does not serialize
/// it, even where an application has all messages checked (<c>akka.actor.serialize-messages</c>).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ILocalMessage : INoSerializationVerificationNeeded;

/// <summary>A message between the orchestrator's own actors. When a tree or session ends, some are still under way:
/// that they reach no receiver is normal, and no news for the application's log.</summary>
internal interface IInnerMessage : ILocalMessage, IDeadLetterSuppression;
