using System.Diagnostics;

namespace ActorOrchestrator.Context.Telemetry;

/// <content>Traces: a command is the parent of the tick that it causes, that one of the transactions of its groups, and
/// these of their requests to etcd.</content>
internal sealed partial class TreeTelemetry
{
    public bool IsTraced => _instruments.Activities.HasListeners();

    /// <summary>Begins a span. It is the current one until <see cref="Detach"/>, or until it ends.</summary>
    /// <param name="name">What is done.</param>
    /// <param name="causes">Of what caused it: the first is its parent, the others are linked.</param>
    /// <returns>Null if nobody listens; then it costs nothing.</returns>
    public Activity? Begin(string name, params ReadOnlySpan<ActivityContext> causes)
    {
        if (!IsTraced)
        {
            return null;
        }

        // Whatever this thread did before has nothing to do with it.
        Activity.Current = null;
        List<ActivityLink> links = [];
        foreach (ActivityContext cause in causes.Length > 1 ? causes[1..] : [])
        {
            if (cause != default)
            {
                links.Add(new ActivityLink(cause));
            }
        }

        return _instruments.Activities.StartActivity(
            name, ActivityKind.Internal, causes is [var parent, ..] ? parent : default, [_tree], links);
    }

    /// <summary>The span goes on, and the thread does something else.</summary>
    public static void Detach(Activity? span)
    {
        if (span is not null)
        {
            Activity.Current = null;
        }
    }
}
