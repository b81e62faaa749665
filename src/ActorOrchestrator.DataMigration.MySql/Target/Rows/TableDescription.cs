using System.Text.RegularExpressions;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>The queries that tell what a table of the target looks like, and what their answers mean.</summary>
internal static partial class TableDescription
{
    public const int QueryCount = 4;

    [GeneratedRegex(
        @" AUTO_INCREMENT=\d+| /\*T!\[auto_rand_base] AUTO_RANDOM_BASE=\d+ \*/", RegexOptions.None, 10_000)]
    private static partial Regex Counters { get; }

    /// <summary>The definition comes first: if the table is altered in between, the next batch notices.</summary>
    public static string[] Queries(TableName name) =>
        [$"SHOW CREATE TABLE {name}", $"SHOW FULL COLUMNS FROM {name}", $"SHOW INDEX FROM {name}", TriggerQuery(name)];

    public static string TriggerQuery(TableName name) => "SELECT COUNT(*) FROM information_schema.TRIGGERS "
        + $"WHERE EVENT_OBJECT_SCHEMA={Quoted.Text(name.Schema)} AND EVENT_OBJECT_TABLE={Quoted.Text(name.Table)}";

    public static bool HasSideEffects(Answer triggers, TargetSession session) =>
        triggers.Rows[0][0] is not "0" || session.WantsForeignKeyChecks;

    public static string DefinitionIn(Answer shown) => WithoutCounters(shown.Rows[0][1]);

    /// <summary>SHOW CREATE TABLE without the table options that inserts change.</summary>
    public static string WithoutCounters(string definition) =>
        Counters.Replace(definition, "", count: -1, OptionsAt(definition));

    /// <returns>Empty for a view.</returns>
    public static string EngineOf(TargetTable table) =>
        table.Definition[OptionsAt(table.Definition)..].Split(" ENGINE=") is [_, var rest, ..] ? rest.Split()[0] : "";

    public static TargetTable Of(TableName name, Answer[] answers, TargetSession session)
    {
        HashSet<string> omissible = OmissibleColumns(answers[0].Rows[0][1]);
        ImmutableArray<TargetColumn> columns =
            [.. answers[1].Rows.Select(row => Column(row, omissible, session.Server))];
        IEnumerable<UniqueKey> keys = answers[2].Rows.Where(part => part[1] is "0")
            .GroupBy(part => part[2], StringComparer.Ordinal).Select(index => Key(index, columns, session.Server));
        return new TargetTable(name, columns, [.. keys.OrderBy(key => (!key.IsIdentity, key.Name is not "PRIMARY"))])
        {
            Definition = DefinitionIn(answers[0]),
            IsVersioned = answers[0].Rows[0][1].Contains(" WITH SYSTEM VERSIONING", StringComparison.Ordinal),
            HasSideEffects = HasSideEffects(answers[3], session),
        };
    }

    private static int OptionsAt(string definition) => definition.IndexOf("\n)", StringComparison.Ordinal) + 1;

    /// <summary>The quoted names of the columns with the default NULL or '', which SHOW COLUMNS does not tell from no
    /// default. None if a check, a generated column or a functional index might fail on these values.</summary>
    private static HashSet<string> OmissibleColumns(string definition)
    {
        HashSet<string> names = new(StringComparer.Ordinal);
        string[] words = [.. SqlText.Pieces(definition).Where(piece => piece is not " ")];
        string column = "";
        foreach ((string word, string next) in words.Zip(words.Skip(1)))
        {
            switch (word, next)
            {
                case ("CHECK" or "AS" or "(" or ",", "("):
                    return [with(StringComparer.Ordinal)];
                case ("\n", _):
                    column = next;
                    break;
                case ("DEFAULT", "NULL" or "''"):
                    names.Add(column);
                    break;
                default:
                    break;
            }
        }

        return names;
    }

    private static TargetColumn Column(string[] shown, HashSet<string> omissible, ServerTraits server)
    {
        (bool isNullable, string value, string[] extra) = (shown[3] is "YES", shown[5], shown[6].Split(' ', ','));
        bool isGenerated = extra.Contains("GENERATED", StringComparer.Ordinal);
        return new TargetColumn(shown[0], shown[1], shown[2])
        {
            IsNullable = isNullable,
            IsGenerated = isGenerated,
            IsUpdateTime = extra.Contains("update", StringComparer.OrdinalIgnoreCase),
            IsRequired = !isNullable && !isGenerated && value is "",
            CanBeOmitted = omissible.Contains(Quoted.Write(shown[0])),
            KeepsDecimals = server.HasJsonDecimals,
            TakesLatin1AsUtf8 = server.StoresLatin1AsUtf8,
        };
    }

    private static UniqueKey Key(
        IGrouping<string, string[]> index, ImmutableArray<TargetColumn> columns, ServerTraits server)
    {
        const int ColumnAt = 4, PrefixAt = 7, TypeAt = 10, VisibilityAt = 13;
        string[] first = index.First();
        IEnumerable<KeyPart> parts = index.Select(part => new KeyPart(
            columns.FirstOrDefault(column => column.Name.Equals(part[ColumnAt], StringComparison.OrdinalIgnoreCase)),
            (int)TargetSession.Number(part[PrefixAt])));

        // MariaDB says whether it is ignored, MySQL whether it is visible.
        return new UniqueKey(index.Key, [.. parts])
        {
            CanBeForced = first[TypeAt] is "BTREE"
                && (first.Length <= VisibilityAt || (first[VisibilityAt] is "YES") != server.IsMariaDb),
        };
    }
}
