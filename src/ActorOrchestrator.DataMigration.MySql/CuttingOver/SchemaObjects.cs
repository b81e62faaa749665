using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>All that the target of a task lacks of its sources beside rows, in the order in which it can be created.
/// </summary>
/// <param name="Missing">Also those that cannot be routed or merged.</param>
/// <param name="Blind">Where an account may not see all there is, with what to do.</param>
internal sealed record SchemaObjects(ImmutableArray<MissingObject> Missing, ImmutableArray<string> Blind)
{
    public static SchemaObjects None { get; } = new([], []);

    /// <summary>All views, routines, events and triggers of the sources, whether or not the target has them.</summary>
    public ImmutableArray<MovedProgram> Programs { get; init; } = [];

    /// <summary>The same before those of several shards are merged.</summary>
    public ImmutableArray<MovedProgram> Originals { get; init; } = [];

    public ImmutableArray<MovedSchema> Schemas { get; init; } = [];

    /// <summary>The findings about those that the target has.</summary>
    public ImmutableArray<TableResult> Differences { get; init; } = [];

    /// <inheritdoc cref="ObjectDifferences.Digests"/>
    public ImmutableDictionary<MissingObject, string> DifferingTexts { get; init; } = [];

    public bool HasDifferences => Differences.Any(one => one.Verdict is Verdict.Differs);

    /// <param name="servers">Of the task.</param>
    /// <param name="keepsDefiners">False leaves all objects to the account that creates them.</param>
    /// <param name="stop">Gives up.</param>
    /// <param name="record">Of the task's comparisons; null if there is none.</param>
    public static async Task<SchemaObjects> FindAsync(
        TaskServers servers, bool keepsDefiners, CancellationToken stop, VerifyRecord? record = null)
    {
        List<MissingObject> missing = [];
        TableCounters counters = await TableCounters.ReadAsync(servers, stop).ConfigureAwait(false);
        foreach (TableName name in servers.Tables.Select(table => table.Key))
        {
            if (await servers.FindAsync(name, stop).ConfigureAwait(false) is { } table)
            {
                missing.AddRange(TableObjects.Of(table));
                missing.AddRange(counters.FindLow(table) is { } counter ? [counter] : []);
            }
        }

        List<string> blind = [];
        List<MovedProgram> programs = [];
        List<MovedSchema> schemas = [];
        List<TablelessSchema> tableless = [];
        List<TableResult> notes = [];
        foreach (ComparedSource source in servers.Sources)
        {
            string[] names = [.. source.Tables.Moved.Select(table => table.Schema).Distinct(StringComparer.Ordinal)];
            string? hidden = await StoredPrograms.WhyHiddenAsync(source.Server, names, stop).ConfigureAwait(false);
            blind.AddRange(hidden is null ? [] : [hidden]);
            ImmutableArray<TablelessSchema> more = await TablelessSchema.ListAsync(source, stop).ConfigureAwait(false);
            notes.AddRange(await NoteHiddenAsync(source, more, stop).ConfigureAwait(false));
            MovedSchema[] own = MovedSchema.Of(source, more);
            programs.AddRange(await ProgramsAsync(servers, source, own, keepsDefiners, stop).ConfigureAwait(false));
            schemas.AddRange(own);
            tableless.AddRange(more);
        }

        List<MissingObject> databases =
            await FindDatabasesAsync(servers, tableless, programs, stop).ConfigureAwait(false);
        missing.AddRange(databases);
        foreach (MissingObject database in databases.Where(one => one.Problem is not null))
        {
            programs = programs.ConvertAll(one => one.Object.Name.Schema.Is(database.Name.Schema)
                ? one with { Object = one.Object with { Problem = one.Object.Problem ?? database.Problem } }
                : one);
        }

        IEnumerable<string> routed = schemas.Select(schema => schema.Target).Distinct(StringComparer.Ordinal);
        List<StoredProgram> there = await StoredPrograms.ListAsync(servers.Target, routed, stop).ConfigureAwait(false);

        // A namesake in the target proves nothing about an object that cannot be compared.
        _ = there.RemoveAll(one => one.Kind is ObjectKind.Unknown);
        ImmutableArray<MovedProgram> moved =
            [.. programs.GroupBy(one => (one.Object.Kind, one.Object.Type, one.Object.Name)).Select(Merged)];
        missing.AddRange(moved.Select(one => one.Object).Where(one => !there.Exists(own => own.IsCounterpartOf(one))));
        var differences = new ObjectDifferences(servers, record?.EquivalentObjects ?? []);
        foreach (StoredProgram own in there)
        {
            // What is left to the operator has another text by design.
            MovedProgram? original = moved.FirstOrDefault(one => own.IsCounterpartOf(one.Object));
            if (original is { Object.Problem: null })
            {
                await differences.CompareAsync(original, own, stop).ConfigureAwait(false);
            }
            else if (original is null && blind is [])
            {
                differences.AddExtra(own);
            }
        }

        return new SchemaObjects(InOrder(missing), [.. blind])
        {
            Programs = moved,
            Originals = [.. programs],
            Schemas = [.. schemas],
            Differences = [.. differences.Results, .. notes],
            DifferingTexts = differences.Digests,
        };
    }

    public SchemaObjects WithDifferencesAsNotes() => this with
    {
        Differences =
            [.. Differences.Select(one => one with { Mismatches = [], Remarks = [.. one.Mismatches, .. one.Remarks] })],
    };

    // A note, and not a refusal: most schemas without tables are simply empty.
    private static async Task<TableResult[]> NoteHiddenAsync(
        ComparedSource source, ImmutableArray<TablelessSchema> schemas, CancellationToken stop)
    {
        string[] names = [.. schemas.Select(schema => schema.Name)];
        return names is not []
            && await StoredPrograms.WhyHiddenAsync(source.Server, names, stop).ConfigureAwait(false) is { } advice
                ? [new TableResult(new TableName(schemas[0].Target, "")) { Remarks = [advice] }]
                : [];
    }

    /// <summary>The schemas without tables that the target lacks, and that an object needs.</summary>
    private static async Task<List<MissingObject>> FindDatabasesAsync(
        TaskServers servers, List<TablelessSchema> schemas, List<MovedProgram> programs, CancellationToken stop)
    {
        List<MissingObject> missing = [];
        foreach (TablelessSchema schema in schemas.DistinctBy(one => one.Target, StringComparer.Ordinal))
        {
            if (programs.Exists(program => program.Object.Name.Schema.Is(schema.Target))
                && await schema.FindMissingAsync(servers, stop).ConfigureAwait(false) is { } database)
            {
                missing.Add(database);
            }
        }

        return missing;
    }

    private static MovedProgram Merged(IEnumerable<MovedProgram> shards) =>
        shards.DistinctBy(one => one.Object.Sql, StringComparer.Ordinal).ToArray() switch
        {
            [var only] => only,
            var all => all[0] with { Object = all[0].Object with { Problem = "The shards define it differently." } },
        };

    /// <summary>By kind, and a view behind those that it names.</summary>
    private static ImmutableArray<MissingObject> InOrder(List<MissingObject> objects)
    {
        List<MissingObject> views = objects.FindAll(one => one.Kind is ObjectKind.View);
        HashSet<MissingObject> seen = [];
        List<MissingObject> ordered = objects.FindAll(one => one.Kind is not ObjectKind.View);
        views.ForEach(Place);
        return [.. ordered.OrderBy(one => one.Kind)];

        void Place(MissingObject view)
        {
            if (seen.Add(view))
            {
                views.FindAll(other => view.Sql.Contains($"{other.Name}", StringComparison.Ordinal)).ForEach(Place);
                ordered.Add(view);
            }
        }
    }

    private static async Task<List<MovedProgram>> ProgramsAsync(
        TaskServers servers, ComparedSource source, MovedSchema[] schemas, bool keepsDefiners, CancellationToken stop)
    {
        IEnumerable<string> names = schemas.Select(schema => schema.Name);
        List<StoredProgram> all = await StoredPrograms.ListAsync(source.Server, names, stop).ConfigureAwait(false);
        var routes = new ObjectRoutes(source.Tables, all.Select(one => one.Name), schemas);
        List<MovedProgram> found = [];
        foreach (StoredProgram one in all.Where(one => IsMoved(source, one)))
        {
            ProgramText? text = one.Kind is ObjectKind.Unknown
                ? null
                : await StoredPrograms.ShowAsync(source.Server, one, stop).ConfigureAwait(false);
            found.Add(new MovedProgram(Routed(one, text), source, one.Name, text));
        }

        return found;

        MissingObject Routed(StoredProgram one, ProgramText? text)
        {
            var missing = new MissingObject(one.Kind, one.Name with { Schema = routes.SchemaOf(one.Name.Schema) }, "");
            if (one.Kind is ObjectKind.Unknown)
            {
                return missing with
                {
                    Type = one.Type,
                    Problem = "The cutover neither creates nor compares this kind. Make sure that the target has "
                        + $"what SHOW CREATE {one.Type} {one.Name} prints on the {source.Server.Name}.",
                };
            }

            if (text is null)
            {
                return missing with { Problem = $"The account may not read it on the {source.Server.Name}." };
            }

            try
            {
                (string sql, string? problem) = routes.Route(text.Sql, one.Name.Schema, text.Modes, keepsDefiners);
                return missing with
                {
                    Sql = sql,
                    Settings = SettingsOf(text, servers),
                    Problem = one.Kind is ObjectKind.Sequence
                        ? "Create it with the next value of the source, and give its columns their default again."
                        : problem,
                };
            }
            catch (DdlException wrong)
            {
                return missing with { Sql = text.Sql, Problem = $"Its text cannot be read: {wrong.Reason}" };
            }
        }
    }

    /// <summary>A block-allow-list speaks of views as of tables, and a trigger goes with its table.</summary>
    private static bool IsMoved(ComparedSource source, StoredProgram one) => one.Kind switch
    {
        ObjectKind.Trigger => source.Tables.TargetOf(one.Name with { Table = one.Table }) is not null,
        ObjectKind.View or ObjectKind.Sequence => source.Tables.TargetOf(one.Name) is not null,
        _ => true,
    };

    private static string SettingsOf(ProgramText text, TaskServers servers)
    {
        // This mode is only about GRANT, and MySQL 8 refuses its name.
        bool knowsAll = servers.Target.Profile.IsMariaDb || servers.Target.Profile.Version.Major < 8;
        string mode = string.Join(
            ',', text.Mode.Split(',').Where(word => knowsAll || word is not "NO_AUTO_CREATE_USER"));
        string? collation = servers.Collations.CounterpartOf(text.Collation, out _);
        return $"sql_mode={Quoted.Text(mode)}"
            + (collation is null ? "" : $",collation_connection={Quoted.Text(collation)}")
            + (text.Zone is "" ? "" : $",time_zone={Quoted.Text(text.Zone)}");
    }
}
