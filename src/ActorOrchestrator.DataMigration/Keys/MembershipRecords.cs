using System.Text.Json.Serialization;

namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>What the leader has decided about the shards of one source (decision 0067).</summary>
/// <param name="Ticket">The <see cref="ShardSourceRecord.Ticket"/> that it answers. The source carries it out only
/// while it has that ticket, and then takes the next one.</param>
internal sealed record MembershipRecord(long Ticket) : Stored
{
    public ImmutableArray<MembershipOrder> Orders { get => field.IsDefault ? [] : field; init; }

    /// <summary>Whether further orders did not fit.</summary>
    public bool HasMore { get; init; }
}

/// <param name="Target">The merged table.</param>
internal sealed record MembershipOrder(MembershipAction Action, TableName Target)
{
    /// <summary>The source's table that becomes a member; null for none.</summary>
    public TableName? Table { get; init; }

    /// <summary>Unique keys that the merged table loses because the new member lacks them; null for none.</summary>
    public ImmutableArray<string>? LostKeys { get; init; }

    /// <summary>Those of all sources together. Null unless it is to leave, or is the first to join.</summary>
    public Remains? Remains { get; init; }

    /// <summary>The sources of the task, whose rows may be deleted. Null unless it may empty the table.</summary>
    public ImmutableArray<string>? Sources { get; init; }
}

[JsonConverter(typeof(KebabEnum<MembershipAction>))]
internal enum MembershipAction
{
    /// <summary>The table becomes a member, and is copied if it has had rows.</summary>
    Join,

    /// <summary>All tables of the target stop writing to it.</summary>
    Leave,

    /// <summary>Another source now answers for the remains.</summary>
    Forget,

    /// <summary>Empty the target, and join it. Without a table, drop it.</summary>
    Empty,
}

/// <summary>Rows in a merged table that no shard keeps up to date.</summary>
/// <param name="Cause">For people, such as <c>`a`.`t` was dropped</c>.</param>
internal sealed record Remains(TableName Target, RemainsFate Fate, string Cause)
{
    private const string MixedDefinitions = "mixed";

    /// <summary>Whether the task has created the merged table.</summary>
    public bool IsOwn { get; init; }

    /// <summary>Whether there are no such rows, and only the table itself has outlived a shard.</summary>
    public bool IsEmpty { get; init; }

    /// <summary>A digest of the definition that their shards had; null if they have left nothing.</summary>
    public string? Definition { get; init; }

    public Remains With(Remains? other)
    {
        if (other is null)
        {
            return this;
        }

        bool isMixed = Definition is not null && other.Definition is not null && !Definition.Is(other.Definition);
        return (other.Fate > Fate || (other.Fate == Fate && IsEmpty) ? other : this) with
        {
            IsEmpty = IsEmpty && other.IsEmpty,
            IsOwn = IsOwn || other.IsOwn,
            Definition = isMixed ? MixedDefinitions : Definition ?? other.Definition,
        };
    }
}

/// <summary>A later one overrules an earlier one.</summary>
[JsonConverter(typeof(KebabEnum<RemainsFate>))]
internal enum RemainsFate
{
    /// <summary>They stay, if <c>follow-shards</c> is false.</summary>
    Kept,

    /// <summary>A setting of the task has the table copied again, unless that would lose rows.</summary>
    Replaced,

    /// <summary>An operator has the table copied again.</summary>
    Ordered,
}
