using System.ComponentModel;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>A kind of entities.</summary>
internal sealed record EntityKindInfo(
    string Kind,
    [Description("The number of its jobs; 0 if no process has ever hosted it.")] int Partitions,
    [Description("Commands that are not handled yet.")] long Commands,
    long DeadLetters,
    [Description("Up to 150 entities that have dead letters, errors or waiting commands.")]
    ImmutableArray<EntityExample> Examples);

/// <summary>An entity with a message that it has not handled.</summary>
internal sealed record EntityExample(
    string Id, [Description("When the message was stored or became due.")] DateTimeOffset Since, string? LastError);

/// <summary>A page of the entities that have a state or a reminder.</summary>
internal sealed record EntityPage(
    ImmutableArray<string> Ids,
    [Description("How many there are on this page and after it. A count above 1,000 can be 30 seconds old.")]
    long Remaining);

/// <summary>One entity. The routes of inboxes show and change its messages.</summary>
internal sealed record EntityDetail(
    [Description("Null if it has no state.")] JobText? State,
    [Description("The job that runs it; null if there is none.")] JobInfo? Partition,
    [Description("Whether it has a state or a message.")] bool Exists);
