using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>The views, routines, events, triggers and sequences of a server.</summary>
internal static class StoredPrograms
{
    /// <summary>Triggers come in the order in which they fire.</summary>
    public static async Task<List<StoredProgram>> ListAsync(
        ComparedServer server, IEnumerable<string> schemas, CancellationToken stop)
    {
        string among = $"IN ({string.Join(',', schemas.Append("").Select(Quoted.Text))})";
        List<string[]> rows = await server.QueryAsync(
            "SELECT TABLE_TYPE,TABLE_SCHEMA,TABLE_NAME,'' FROM information_schema.TABLES "
            + "WHERE TABLE_TYPE NOT IN ('BASE TABLE','SYSTEM VERSIONED','TEMPORARY') "
            + $"AND TABLE_SCHEMA {among} ORDER BY 2,3;"
            + "SELECT ROUTINE_TYPE,ROUTINE_SCHEMA,ROUTINE_NAME,'' FROM information_schema.ROUTINES "
            + $"WHERE ROUTINE_SCHEMA {among} ORDER BY 2,3,1;"
            + "SELECT 'EVENT',EVENT_SCHEMA,EVENT_NAME,'' FROM information_schema.EVENTS "
            + $"WHERE EVENT_SCHEMA {among} ORDER BY 2,3;"
            + "SELECT 'TRIGGER',TRIGGER_SCHEMA,TRIGGER_NAME,EVENT_OBJECT_TABLE FROM information_schema.TRIGGERS "
            + $"WHERE TRIGGER_SCHEMA {among} ORDER BY 2,4,ACTION_ORDER",
            stop).ConfigureAwait(false);
        return rows.ConvertAll(row => Enum.TryParse(row[0], ignoreCase: true, out ObjectKind kind)
            ? new StoredProgram(kind, new TableName(row[1], row[2]), row[3])
            : new StoredProgram(ObjectKind.Unknown, new TableName(row[1], row[2]), "") { Type = row[0] });
    }

    /// <summary>A server does not list what an account may not see.</summary>
    /// <returns>What to do; null if the account sees all of these schemas.</returns>
    public static async Task<string?> WhyHiddenAsync(
        ComparedServer server, IReadOnlyCollection<string> schemas, CancellationToken stop)
    {
        Grants grants = await server.GrantsAsync(stop).ConfigureAwait(false);
        bool hasShowRoutine = !server.Profile.IsMariaDb && server.Profile.Version.Major >= 8;
        List<string[]> user = await server.QueryAsync("SELECT CURRENT_USER()", stop).ConfigureAwait(false);
        string account = Grants.AccountOf(user[0][0]);
        List<string> needed =
        [
            .. from schema in schemas
               where !grants.Has("TRIGGER", schema) || !grants.Has("EVENT", schema) || !grants.Has("SHOW VIEW", schema)
               select $"GRANT SHOW VIEW, TRIGGER, EVENT ON {Quoted.Write(schema)}.* TO {account};",
        ];
        bool seesRoutines = hasShowRoutine ? grants.Has("SHOW_ROUTINE") : grants.Has("SELECT", "mysql", "proc");
        if (!seesRoutines && !grants.Has("SELECT"))
        {
            needed.Add($"GRANT {(hasShowRoutine ? "SHOW_ROUTINE ON *.*" : "SELECT ON mysql.proc")} TO {account};");
        }

        return needed is []
            ? null
            : $"The {server.Name} may hide triggers, events or routines from the account. Run there: "
                + string.Join(' ', needed);
    }

    /// <returns>Null if the account may not see it.</returns>
    public static async Task<ProgramText?> ShowAsync(ComparedServer server, StoredProgram one, CancellationToken stop)
    {
        // With its own schema as the default, a view would be shown without that schema's name.
        List<string[]>? shown = await server
            .TryQueryAsync($"SHOW CREATE {one.Kind.ToString().ToUpperInvariant()} {one.Name}", stop)
            .ConfigureAwait(false);
        ProgramText? text = (one.Kind, shown?[0]) switch
        {
            (_, null) => null,
            (ObjectKind.Sequence, var row) => new ProgramText(row[1], "", "", ""),
            (ObjectKind.View, var row) => new ProgramText(row[1], "", row[3], ""),
            (ObjectKind.Event, var row) => new ProgramText(row[3], row[1], row[5], row[2]),
            (_, var row) => new ProgramText(row[2], row[1], row[4], ""),
        };
        return text is { Sql: "" } ? null : text;
    }
}

/// <param name="Kind">What it is.</param>
/// <param name="Name">On its server.</param>
/// <param name="Table">That of a trigger; empty for all others.</param>
internal sealed record StoredProgram(ObjectKind Kind, TableName Name, string Table)
{
    /// <inheritdoc cref="MissingObject.Type"/>
    public string Type { get; init; } = "";

    public bool IsCounterpartOf(MissingObject other) =>
        Kind == other.Kind && $"{Name}".Equals($"{other.Name}", StringComparison.OrdinalIgnoreCase);
}

/// <summary>A view, routine, event, trigger or sequence of a source that belongs to a task.</summary>
/// <param name="Object">As the target is to have it.</param>
/// <param name="Source">The first that has it.</param>
/// <param name="Original">Its name there.</param>
/// <param name="Text">Null if the account may not read it.</param>
internal sealed record MovedProgram(MissingObject Object, ComparedSource Source, TableName Original, ProgramText? Text);

/// <summary>A CREATE statement, and the session that it was typed in; empty for what does not count.</summary>
internal sealed record ProgramText(string Sql, string Mode, string Collation, string Zone)
{
    public TextModes Modes =>
        (Mode.Contains("ANSI_QUOTES", StringComparison.Ordinal) ? TextModes.AnsiQuotes : TextModes.None)
        | (Mode.Contains("NO_BACKSLASH_ESCAPES", StringComparison.Ordinal)
            ? TextModes.NoBackslashEscapes
            : TextModes.None);
}
