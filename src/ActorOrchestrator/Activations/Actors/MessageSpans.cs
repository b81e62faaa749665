using System.Diagnostics;

namespace ActorOrchestrator.Activations.Actors;

/// <summary>Continues the trace of a message's sender in its handler.</summary>
internal static class MessageSpans
{
    private const string Name = "message";

    /// <returns>The new <see cref="Activity.Current"/>; null if the sender had no trace.</returns>
    public static Activity? Start(ActivitySource source, Envelope message)
    {
        if (!ActivityContext.TryParse(message.Trace, message.TraceState, isRemote: true, out ActivityContext parent))
        {
            return null;
        }

        // Without a listener there is still an activity, so that logs and outgoing requests have the trace id.
        Activity span = source.CreateActivity(Name, ActivityKind.Consumer, parent)
            ?? new Activity(Name) { TraceStateString = parent.TraceState }.SetParentId(message.Trace!);
        return span.SetTag("job", message.To.Path).SetTag("message", message.Type).Start();
    }
}
