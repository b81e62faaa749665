using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator;

/// <summary>How the entities of one kind are stored, called and run.</summary>
/// <typeparam name="TState">The state of each.</typeparam>
public sealed class EntityOptions<TState>
{
    internal EntityOptions(JsonSetting? json = null)
    {
        Codec = new CheckedJson<TState>(setting: json);
        Jobs.InboxLimit = Limits.EntityBacklog;
    }

    /// <summary>Encodes a state in up to 256 KiB.</summary>
    /// <value>The default is JSON.</value>
    public ICodec<TState> Codec { get; set; }

    /// <summary>The number of jobs that share the entities, and so the most processes that can. It cannot change after
    /// the first start.</summary>
    /// <value>The default is 32; 1 to 1,024.</value>
    public int Partitions { get; set; } = 32;

    /// <summary>How long an entity keeps its actor without a command.</summary>
    /// <value>The default is 2 minutes; zero to 1 day.</value>
    public TimeSpan IdleTimeout { get; set; } = TimeSpan.FromMinutes(2);

    /// <summary>How many entities may be active on all processes together. Each partition has an equal share.</summary>
    /// <value>The default is 20,000. At least <see cref="Partitions"/>.</value>
    public int MaxActive { get; set; } = 20_000;

    /// <summary>How long a call waits for its reply. A command that was stored is handled regardless.</summary>
    /// <value>The default is 30 seconds, which outlasts a failover; 1 millisecond to 1 day.</value>
    public TimeSpan CallTimeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>How many commands and dead letters one entity may have before its senders are refused. One above 1 KiB
    /// counts as 4, 16 or 64. The value of the hosts counts.</summary>
    /// <value>The default is 10,000. At least 1.</value>
    public int InboxLimit { get; set; } = Limits.EntityInbox;

    /// <summary>The same for the commands and dead letters of all entities of the kind. Handlers may fill twice as
    /// much.</summary>
    /// <value>The default is 250,000. At least 1.</value>
    public int BacklogLimit { get => Jobs.InboxLimit; set => Jobs.InboxLimit = value; }

    /// <summary>For how long after its command an id is at least remembered. The value of the sending process counts.
    /// An id from a handler, a schedule or a feed also outlasts their retries.</summary>
    /// <value>By default an id lasts for 24 hours, and its reply for 10 minutes. If it is set, both last that long;
    /// 1 second to 30 days.</value>
    public TimeSpan DuplicateWindow
    {
        get => Jobs.ExplicitDuplicateWindow ?? IdRetention.DefaultWindow;
        set => Jobs.DuplicateWindow = value;
    }

    /// <summary>Whether a command repeats an earlier one with its id only if their bodies are equal too, as with
    /// HTTP's <c>Idempotency-Key</c>. Otherwise it is refused. The value of the process that has sent the earlier one
    /// counts.</summary>
    /// <value>The default is false: only their types must be equal, so a repetition may have a later timestamp.</value>
    public bool IdCoversBody { get => Jobs.IdCoversBody; set => Jobs.IdCoversBody = value; }

    /// <inheritdoc cref="JobOptions.MaxDeliveries"/>
    public int MaxDeliveries { get => Jobs.MaxDeliveries; set => Jobs.MaxDeliveries = value; }

    /// <inheritdoc cref="JobOptions.RedeliveryDelay"/>
    public TimeSpan RedeliveryDelay { get => Jobs.RedeliveryDelay; set => Jobs.RedeliveryDelay = value; }

    /// <summary>How long a handler may take. Then it has failed, and its cancellation token fires.</summary>
    /// <value>The default is null: no limit. 1 millisecond to 7 days.</value>
    public TimeSpan? DeliveryTimeout { get => Jobs.DeliveryTimeout; set => Jobs.DeliveryTimeout = value; }

    /// <summary>Of the partitions.</summary>
    internal JobOptions<PartitionValue> Jobs { get; } = new();

    internal IEnumerable<string> FindFaults()
    {
        if (Partitions is < 1 or > 1_024 || MaxActive < Partitions)
        {
            yield return $"Partitions = {Partitions} and MaxActive = {MaxActive}. Allowed: 1 to 1,024 partitions, and "
                + "at least as many active entities.";
        }

        if (InboxLimit < 1)
        {
            yield return $"InboxLimit = {InboxLimit}. Allowed: 1 or more.";
        }

        if (IdleTimeout is { Ticks: < 0 } or { TotalDays: > 1 })
        {
            yield return $"IdleTimeout = {IdleTimeout}. Allowed: zero to 1 day.";
        }

        if (CallTimeout is { TotalMilliseconds: < 1 } or { TotalDays: > 1 })
        {
            yield return $"CallTimeout = {CallTimeout}. Allowed: 1 millisecond to 1 day.";
        }

        if (Codec is null)
        {
            yield return "Codec must not be null.";
        }
    }
}
