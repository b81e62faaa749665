namespace ActorOrchestrator.Entities;

/// <summary>Decides which turns a partition still begins after it was asked to stop.</summary>
/// <remarks>It waits for its running handlers. While a slow one keeps it anyway, it continues with the commands that
/// will probably end in time, so other entities wait only for the handover itself.</remarks>
internal sealed class Handover(PartitionContext context)
{
    public static readonly TimeSpan Slack = TimeSpan.FromMilliseconds(100);

    // One slow turn is forgotten after some dozens of quick ones.
    private const double Decay = 0.9;

    // By the type of the command. Only handlers that have returned count.
    private readonly Dictionary<string, TimeSpan> _longest = new(StringComparer.Ordinal);
    private readonly List<Entity> _waiting = [];
    private DateTimeOffset _askedAt;
    private bool _hasSlowHandler;

    /// <summary>When running handlers are abandoned; null until the partition is asked to stop.</summary>
    public TimeSpan? EndsAt { get; private set; }

    public void Begin()
    {
        // The other half of the time is for the last commits.
        EndsAt = context.Setting.Now + (context.Options.StopTimeout / 2);
        _askedAt = context.Now;
    }

    public void OnHandled(Turn turn, DateTimeOffset now)
    {
        string type = turn.Entry.Header!.Type;
        TimeSpan took = now - turn.BeganAt!.Value;
        TimeSpan earlier = _longest.GetValueOrDefault(type) * Decay;
        _longest[type] = took > earlier ? took : earlier;
    }

    /// <returns>False if the entity's next turn must wait until <see cref="Advance"/> resumes it.</returns>
    public bool TryBegin(Entity entity)
    {
        if (!context.Job.WasAskedToStop)
        {
            return true;
        }

        bool mayBegin = _hasSlowHandler && context.Setting.Now + TimeFor(entity.Commands.First!.Value) < EndsAt;
        if (!mayBegin && !_waiting.Contains(entity))
        {
            _waiting.Add(entity);
        }

        return mayBegin;
    }

    public void Advance(EntityTable table)
    {
        DateTimeOffset now = context.Now;
        bool hadSlowHandler = _hasSlowHandler;
        _hasSlowHandler = table.All.Any(entity => entity.Turn is { BeganAt: { } began } turn
            && (began <= _askedAt || now - began > TimeFor(turn.Command)));
        if (_hasSlowHandler && !hadSlowHandler)
        {
            Entity[] waiting = [.. _waiting];
            _waiting.Clear();
            Array.ForEach(waiting, table.Resume);
        }
    }

    private TimeSpan TimeFor(EntityCommand command) =>
        (2 * _longest.GetValueOrDefault(command.Entry.Header?.Type ?? "")) + Slack;
}
