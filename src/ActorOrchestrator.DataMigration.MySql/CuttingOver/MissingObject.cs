using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Something that a source has, and the target lacks.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Name">In the target; for a constraint or a counter, that of its table.</param>
/// <param name="Sql">The statement that creates it.</param>
internal sealed record MissingObject(ObjectKind Kind, TableName Name, string Sql)
{
    /// <summary>Undoes <see cref="Settings"/>.</summary>
    public const string ResetSession = $"SET NAMES utf8mb4,sql_mode={ComparedServer.Mode},time_zone='+00:00'";

    /// <summary>The session that it needs, as the list of a SET statement; empty for any.</summary>
    public string Settings { get; init; } = "";

    /// <summary>The name of a check or a foreign key; empty for all else.</summary>
    public string Constraint { get; init; } = "";

    /// <summary>What its server calls an object of an unknown kind; empty for all else.</summary>
    public string Type { get; init; } = "";

    /// <summary>Why <see cref="Sql"/> must not be executed as it is; null if it can be.</summary>
    public string? Problem { get; init; }

    /// <summary>Whether the task can go on writing when it is there.</summary>
    public bool IsHarmless => Kind is ObjectKind.Check or ObjectKind.ForeignKey or ObjectKind.Function
        or ObjectKind.Procedure or ObjectKind.View or ObjectKind.Counter or ObjectKind.Database;

    public bool IsStoredProgram =>
        Kind is ObjectKind.Function or ObjectKind.Procedure or ObjectKind.Event or ObjectKind.Trigger;

    /// <summary>What comes before <see cref="Sql"/>.</summary>
    public IEnumerable<string> Preparation => Kind is ObjectKind.Database
        ? ["SET NAMES utf8mb4"]
        : [$"USE {Quoted.Write(Name.Schema)}", .. Settings is "" ? [] : new[] { $"SET {Settings}" }];

    /// <returns>What the server warns of, such as a definer that it does not know.</returns>
    /// <exception cref="RunnerException">The target refuses it.</exception>
    public async Task<IEnumerable<string>> CreateAsync(ComparedServer target, CancellationToken stop)
    {
        const string NoSuchUser = "1449";
        try
        {
            await target.QueryAsync(string.Join(';', Preparation), stop).ConfigureAwait(false);
            await target.QueryAsync(Sql, stop).ConfigureAwait(false);
            List<string[]> warnings = await target.QueryAsync("SHOW WARNINGS", stop).ConfigureAwait(false);
            return warnings.Where(row => row[1] is NoSuchUser).Select(row => row[2]);
        }
        finally
        {
            await target.QueryAsync(ResetSession, stop).ConfigureAwait(false);
        }
    }

    /// <summary>Reads a constraint back after its creation, because some servers parse one and then drop it. This also
    /// refreshes the cached description of its table.</summary>
    public async Task<bool> WasDiscardedAsync(TaskServers servers, CancellationToken stop) =>
        Kind is ObjectKind.Check or ObjectKind.ForeignKey
        && await servers.DescribeAsync(Name, stop).ConfigureAwait(false) is { } table
        && TableObjects.Of(table).Contains(this);

    public override string ToString() => Kind switch
    {
        ObjectKind.Counter => $"the AUTO_INCREMENT counter of {Name}",
        ObjectKind.Check => $"the check {Quoted.Write(Constraint)} of {Name}",
        ObjectKind.ForeignKey => $"the foreign key {Quoted.Write(Constraint)} of {Name}",
        ObjectKind.Unknown => $"the {Type.ToLowerInvariant()} {Name}",
        _ => $"the {Kind.ToString().ToLowerInvariant()} {Name}",
    };
}

/// <summary>In the order in which they are created.</summary>
internal enum ObjectKind
{
    Database,
    Check,
    ForeignKey,
    Sequence,
    Function,
    Procedure,
    View,
    Counter,
    Event,
    Trigger,

    /// <summary>Any other, such as a package of MariaDB. It is neither created nor compared.</summary>
    Unknown,
}
