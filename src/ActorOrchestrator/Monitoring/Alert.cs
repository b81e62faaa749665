using System.ComponentModel;

namespace ActorOrchestrator.Monitoring;

/// <summary>Something that is wrong, or that will be if nobody acts.</summary>
internal sealed record Alert(
    Severity Severity, Area Area, [Description("The name of the affected object.")] string Subject, string Text)
{
    public string? Code { get; init; }

    public DateTimeOffset? Since { get; init; }

    [Description("When the work stops or loses data if nobody acts; null if that is not known.")]
    public DateTimeOffset? Deadline { get; init; }

    [Description("The entity that the text names, if the subject is its kind.")]
    public string? Entity { get; init; }

    /// <summary>Of the item that it is about; null if it is not about the state of an item.</summary>
    internal HealthState? Health { get; init; }

    /// <summary>Whether it says that etcd cannot be read.</summary>
    internal bool IsOutage { get; init; }

    /// <summary>Such as "task orders".</summary>
    internal string Title => Area is Area.Election ? "election" : $"{Area.ToString().ToLowerInvariant()} {Subject}";

    /// <summary>A state that does not end by itself is an error, and any other is a warning.</summary>
    public static Alert Of(HealthState health, Area area, string subject, string text)
    {
        Severity severity = health is HealthState.Failed or HealthState.NoWorker ? Severity.Error : Severity.Warning;
        return new Alert(severity, area, subject, text) { Health = health };
    }
}

/// <summary>How urgent an alert is.</summary>
internal enum Severity
{
    /// <summary>It needs an operator.</summary>
    Error,

    /// <summary>It may end by itself, or there is still time.</summary>
    Warning,
}

/// <summary>What an alert is about.</summary>
internal enum Area
{
    Store,
    Election,
    Member,
    Source,
    Task,
    Lock,
    Changefeed,
    Job,
    Entity,
}
