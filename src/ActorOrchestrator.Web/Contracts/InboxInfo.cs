using System.ComponentModel;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>How much a job's inbox holds.</summary>
internal sealed record InboxCounts(
    [Description("Commands that are not acknowledged yet.")] long Commands,
    [Description("When the oldest of them was stored.")] DateTimeOffset? OldestCommandAt,
    long Reminders,
    [Description("When the first reminder is due.")] DateTimeOffset? NextReminderAt,
    long DeadLetters)
{
    public static InboxCounts Of(InboxStatus inbox) =>
        new(inbox.Commands, inbox.OldestCommandAt, inbox.Reminders, inbox.NextReminderAt, inbox.DeadLetters);
}

/// <summary>A job's inbox.</summary>
internal sealed record InboxInfo(
    InboxCounts Counts,
    [Description("A page, or the first 50 of each state: dead letters, commands in delivery order, and reminders.")]
    ImmutableArray<InboxEntryInfo> Entries)
{
    public static InboxInfo Of(InboxStatus inbox) =>
        new(InboxCounts.Of(inbox), [.. inbox.Entries.DeadLettersFirst().Select(InboxEntryInfo.Of)]);
}

/// <summary>A command, a reminder or a dead letter.</summary>
internal sealed record InboxEntryInfo(
    [Description("Names it in a retry or a discard.")] string Key,
    InboxEntryState State,
    [Description("The registered name of the message's type.")] string Type,
    [Description("The id of a command.")] string? Id,
    [Description("The name of a reminder.")] string? Name,
    DateTimeOffset? StoredAt,
    [Description("When a reminder is due.")] DateTimeOffset? DueAt,
    [Description("How many deliveries have failed.")] int Attempts,
    [Description("When it is delivered again after a failure.")] DateTimeOffset? RetryAt,
    [Description("When its current delivery began, if that takes long.")] DateTimeOffset? RunningSince,
    string? LastError,
    [Description("Whether its handler has saved, so that only a retry by its key delivers it again.")] bool IsSaved,
    [Description("The first 2,000 characters of the message.")] JobText Body,
    [Description("Of an entity's last failure, with its inner exceptions; null if it was not stored.")]
    string? StackTrace)
{
    // An open page polls up to 150 entries, and each message may have 64 KiB.
    private const int MaxBodyLength = 2_000;

    public static InboxEntryInfo Of(InboxEntry entry) => new(
        entry.Key, entry.State, entry.Type, entry.Id, entry.Name, entry.StoredAt, entry.DueAt, entry.Attempts,
        entry.RetryAt, entry.RunningSince, entry.LastError, entry.IsSaved, KeyValues.OfJob(entry.Body, MaxBodyLength),
        entry.StackTrace);
}

/// <summary>What can be done with the entries of an inbox.</summary>
internal enum InboxOrder
{
    Retry,
    Discard,
    RetryNow,
}
