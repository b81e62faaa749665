using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.MySql.Settling;

/// <summary>What a <see cref="SettledLog"/> needs of its user.</summary>
internal interface ILogScope
{
    TimeProvider Time { get; }

    /// <summary>How long a step waits for the server before it returns with nothing.</summary>
    TimeSpan StepWait { get; }

    /// <summary>Whether the rows of a table matter.</summary>
    bool Wants(TableMap table);

    /// <summary>Connects; each time to the same server.</summary>
    Task<BinlogClient> OpenAsync(BinlogCheckpoint start, CancellationToken stop);

    /// <summary>The error for a transaction whose outcome cannot be honoured.</summary>
    /// <param name="at">One of its events.</param>
    /// <param name="problem">What it does, as the end of a sentence.</param>
    Exception Refused(BinlogEvent at, string problem);
}
