using System.Text.Json.Serialization;

namespace ActorOrchestrator.DataMigration.Schemas;

/// <summary>Changes that a server makes by one statement.</summary>
/// <param name="Target">The table; its name is empty for a database.</param>
/// <param name="Kind">What happens to it.</param>
/// <param name="Position">Of the statement in the log of its source.</param>
/// <param name="Time">What CURRENT_TIMESTAMP is, Unix milliseconds.</param>
/// <param name="Sql">The changes in normal form.</param>
/// <param name="Origin">What they were made of; null if the normal form says it all.</param>
internal sealed record DdlStep(
    TableName Target, DdlKind Kind, string Position, long Time, ImmutableArray<string> Sql, DdlOrigin? Origin)
{
    public const string MisfitCode = "AO-WRK-4234";
    public const string UnloggedValuesCode = "AO-DDL-5154";

    public const string HowToKeepValues = "To leave the shard's rows as they are, accept converted-values for it in "
        + "the task file, and run ao dm statement skip <task> -s <source>.";

    /// <summary>Of the source; null if it is not a server.</summary>
    public DdlSession? Session => Origin?.Statements[0].Session;

    /// <summary>The position by which an operator can skip or replace it; empty if it is not in the log.</summary>
    public string Statement => Origin is { IsUnlogged: true } ? "" : Position;

    /// <summary>Those of the foreign keys that it creates.</summary>
    public IEnumerable<string> ForeignKeyNames() => Sql.SelectMany(sql => new WrittenDdl(sql).Read())
        .Concat(Origin?.Statements.SelectMany(written => written.Read()) ?? [])
        .SelectMany(part => part switch
        {
            CreateTable create => create.Schema.ForeignKeys,
            AddForeignKey add => [add.Key],
            _ => [],
        })
        .Select(key => key.Name).Where(name => name is not "");

    /// <summary>Whether foreign keys that change no row are left for the cut-over.</summary>
    public bool DefersKeys { get; init; }

    /// <summary>The database that has to exist before; null for none.</summary>
    public string? Database => Kind switch
    {
        DdlKind.CreateTable or DdlKind.AlterSchema => Target.Schema,
        DdlKind.RenameTable => ((RenameTable)First(Sql[0])).To.Schema,
        _ => null,
    };

    /// <summary>Whether SHOW CREATE TABLE does not tell if it was executed, and twice does no more than once.</summary>
    public bool IsRepeatable =>
        First(Sql[0]) is SchemaStatement or TruncateTable or ChangePartitions { What: PartitionChange.Truncate };

    /// <summary>What is to be executed of a batch. The parts of one ALTER TABLE come together again.</summary>
    public static ImmutableArray<DdlStep> Of(IEnumerable<DdlChange> changes)
    {
        List<DdlStep> steps = [];
        bool isOpen = false;
        foreach (DdlChange change in changes.Where(change => !change.IsSkipped))
        {
            DdlStatement statement = First(change.Sql);
            bool isPart = statement is AlterTable and not ChangePartitions { StandsAlone: true };
            string position = $"{change.Position}";
            if (isOpen && isPart && steps[^1] is var last && last.Target == change.Target && last.Position.Is(position)
                && !ReusesName(last, statement))
            {
                steps[^1] = last with { Sql = last.Sql.Add(change.Sql) };
            }
            else
            {
                steps.Add(new(change.Target, statement.Kind, position, change.Time, [change.Sql], change.Origin));
            }

            isOpen = isPart;
        }

        return [.. steps];
    }

    /// <summary>The statement to execute; null if the target is so already.</summary>
    /// <param name="shown">SHOW CREATE TABLE of the target; null if it does not exist, and for a database.</param>
    /// <param name="dialect">Of the target.</param>
    /// <param name="hasRows">Whether the table has any.</param>
    /// <exception cref="RunnerException">AO-WRK-4234 or AO-DDL-5154: it cannot be done to this table.</exception>
    public string? Plan(string? shown, ServerDialect dialect, bool hasRows)
    {
        try
        {
            return new DdlPlan(this, dialect, hasRows).For(shown);
        }
        catch (DdlException wrong)
        {
            throw new RunnerException(
                MisfitCode,
                Statement is ""
                    ? $"{Target} in the target cannot take the rows of its source: {wrong.Reason} Alter or drop it "
                        + "there, and run ao dm task resume <task>."
                    : $"{string.Join("; ", Sql)} at {Position} cannot be executed: {wrong.Reason} Change the "
                        + "target table and run ao dm task resume <task>, or replace or skip the statement: "
                        + "ao dm statement replace|skip <task> -s <source>.",
                cause: wrong)
            {
                Statement = Statement,
                Misfit = Target,
            };
        }
    }

    /// <summary>What the target cannot repeat for some rows. Call it after <see cref="Plan"/>, which reports a step
    /// that does not fit.</summary>
    /// <param name="shown">As for <see cref="Plan"/>.</param>
    /// <param name="dialect">Of the target.</param>
    /// <param name="shortensAlike">Whether the target can drop digits of a time in the way of the source.</param>
    public IEnumerable<ConversionCheck> Conversions(string? shown, ServerDialect dialect, bool shortensAlike)
    {
        if (shown is null || Kind is not DdlKind.AlterTable || Session is null)
        {
            return [];
        }

        TableDraft draft = new DdlPlan(this, dialect, hasRows: false).Draft(shown);
        ConversionCheck?[] checks =
        [
            Origin!.Statements.Any(ZoneConversion.HasSeasons) ? ZoneConversion.Of(this, draft) : null,
            .. FlavorConversion.Of(this, draft, shortensAlike),
            .. Origin.IsSpread ? GeneratedValues.Of(this, draft) : [],
        ];
        return checks.OfType<ConversionCheck>();
    }

    /// <summary>Most releases cannot drop a foreign key and add one of the same name in one statement.</summary>
    private static bool ReusesName(DdlStep step, DdlStatement part) => part is AddForeignKey add && step.Sql.Contains(
        new DropForeignKey(step.Target, add.Key.Name).ToSql(step.Target), StringComparer.OrdinalIgnoreCase);

    private static DdlStatement First(string sql) => new WrittenDdl(sql).Read()[0];
}

/// <summary>The statements that changes in normal form were made of.</summary>
/// <param name="Statements">At least one. They may name another table, and have parts that are not executed.</param>
/// <param name="IsSpread">Whether the source's rows were changed at different times: by shards, or by a copy.</param>
internal sealed record DdlOrigin(ImmutableArray<WrittenDdl> Statements, bool IsSpread = false)
{
    /// <summary>The columns that the table's route adds.</summary>
    public ImmutableArray<string> Shards { get => field.IsDefault ? [] : field; init; }

    /// <summary>Whether the task needs it for a table that the source has described: there is no statement to skip.
    /// </summary>
    [JsonIgnore]
    public bool IsUnlogged { get; init; }

    /// <summary>Whether it corrects the keys after a comparison with the source. A target that refuses it only
    /// warns, unless there is a <see cref="StopIfRefused"/>.</summary>
    [JsonIgnore]
    public bool IsCorrection { get; init; }

    /// <summary>For a correction that rows depend on, makes the error from a description of the refusal.</summary>
    [JsonIgnore]
    public Func<string, RunnerException>? StopIfRefused { get; init; }

    /// <summary>Whether a shard that has rows in the target executes it without the other shards.</summary>
    [JsonIgnore]
    public bool IsAlone { get; init; }

    /// <summary>Whether the rows of its shards may have got values in columns that former shards have left.</summary>
    [JsonIgnore]
    public bool MeetsRemains { get; init; }

    /// <summary>Of a shard; null for other tables.</summary>
    [JsonIgnore]
    public KeyLoss? Loss { get; init; }

    /// <summary>Null unless the target has the table's foreign keys. A shard gets it when its lock has resolved, so it
    /// is never stored.</summary>
    [JsonIgnore]
    public MirroredChange? Mirror { get; init; }
}

/// <summary>An ALTER TABLE of a table whose target has the same keys.</summary>
/// <param name="Before">The source's table, with the foreign keys that the target gets.</param>
/// <param name="Parts">With all details and names. They take the place of the written ones.</param>
internal sealed record MirroredChange(TableSchema Before, ImmutableArray<DdlStatement> Parts);
