namespace ActorOrchestrator.DataMigration;

/// <summary>The result of a command.</summary>
public abstract record MigrationReply
{
    private MigrationReply()
    {
    }

    /// <summary>The command was executed and stored.</summary>
    /// <param name="Revision">The store revision at which the change became visible.</param>
    /// <param name="Operation">The id of the operation that continues the work; empty if nothing is left to do.</param>
    /// <param name="Notes">Notes and warnings for the user.</param>
    public sealed record Accepted(long Revision, string Operation, ImmutableArray<string> Notes) : MigrationReply;

    /// <summary>The command was refused, and nothing has changed.</summary>
    /// <param name="Code">Such as AO-SCH-4007.</param>
    /// <param name="Message">What is wrong, and what to do.</param>
    /// <param name="Details">The individual reasons, if there are several.</param>
    public sealed record Refused(string Code, string Message, ImmutableArray<string> Details) : MigrationReply;
}
