using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Target.Ddl;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Compares the definition of a table with those of its shards. What can change, lose or refuse rows is a
/// mismatch; a column with more room, or a missing plain index, is only remarked on. Pure.</summary>
/// <param name="table">As the servers show it.</param>
/// <param name="collations">Those of the target.</param>
/// <param name="equivalent">See <see cref="VerifyRecord.EquivalentObjects"/>.</param>
internal sealed class Definitions(ComparedTable table, Collations collations, ImmutableArray<string> equivalent)
{
    private readonly List<string> _mismatches = [];
    private readonly List<string> _remarks = [];

    /// <summary>A merged table has the widest column and only the common keys, by design.</summary>
    private bool IsMerged => table.Shards.Length > 1;

    public TableResult Compare()
    {
        foreach (Shard shard in table.Shards)
        {
            foreach (ShownColumn column in shard.Table.Columns)
            {
                Compare(shard, column);
            }
        }

        TableResult keys = ConstraintComparison.Of(table);
        _mismatches.AddRange([.. keys.Mismatches, .. CheckComparison.Mismatches(table, equivalent)]);
        _remarks.AddRange(keys.Remarks);

        IEnumerable<string> gaps =
            from column in table.Target.Columns
            where table.Column(column.Name) is null && !column.IsVirtual
            select table.Shards.Any(shard => shard.Table.Column(column.Name) is not null)
                ? $"Only some shards have the column {column.Sql}."
                : $"Only the target has the column {column.Sql}.";
        string[] conditions = [.. table.Shards.Select(shard => shard.Source.Config.Settings.Where).OfType<string>()];
        return new TableResult(table.Target.Name)
        {
            Mismatches = [.. _mismatches.Distinct(StringComparer.Ordinal)],
            Remarks = [.. _remarks.Distinct(StringComparer.Ordinal)],
            Gaps = [.. gaps, .. conditions.Take(1).Select(where => $"Only the rows with {where} are compared.")],
        };
    }

    /// <summary>The flavors and their releases show expressions differently, so only their presence counts.</summary>
    private static string DefaultOf(ShownColumn column) => column.Default switch
    {
        null => "no default",
        var now when now.StartsWith("current_timestamp", StringComparison.OrdinalIgnoreCase) => "the default NOW()",
        var text when column.Extra.Contains("DEFAULT_GENERATED", StringComparison.Ordinal)
            || text.Contains('(', StringComparison.Ordinal) || ColumnType.DefaultLength(column.Type.Name) >= 255
            || column.Type.Family is ColumnFamily.Bytes or ColumnFamily.PaddedBytes => "a default",

        // MySQL 8 shows the default of a binary ENUM or SET in hexadecimal.
        ['0', 'x', .. var hex] when column is { Type.Name: "ENUM" or "SET", Collation: "" }
            && hex.Length % 2 == 0 && hex.All(char.IsAsciiHexDigit) =>
            $"the default {Quoted.Text(ComparedServer.TextOf(Convert.FromHexString(hex)))}",
        var text => $"the default {Quoted.Text(text)}",
    };

    private static string AutomatismOf(ShownColumn column) => column switch
    {
        { IsGenerated: true } => "is generated",
        _ when column.Extra.Contains("AUTO_INCREMENT", StringComparison.Ordinal) => "has AUTO_INCREMENT",
        _ when column.Extra.Contains("ON UPDATE", StringComparison.Ordinal) => "has ON UPDATE",
        _ => "is plain",
    };

    private static bool AcceptsOnlyJson(ShownTable owner, ShownColumn column) => column.Type.Name is "JSON"
        || owner.Create.Contains($"CHECK (json_valid({column.Sql}))", StringComparison.OrdinalIgnoreCase);

    private void Compare(Shard shard, ShownColumn column)
    {
        if (table.Target.Column(column.Name) is not { } there)
        {
            _mismatches.Add($"The target lacks the column {column.Sql}.");
            return;
        }

        void Differs(bool isMismatch, string here, string upstream) => (isMismatch ? _mismatches : _remarks).Add(
            $"{column.Sql} {here} in the target, but {upstream} in the source.");

        // MariaDB shows its JSON as LONGTEXT.
        bool holds = TypeRoom.Holds(there.Type, column.Type)
            || (there.Type.Name, column.Type.Name) is ("JSON", "LONGTEXT");
        if (!holds || !there.Type.Name.Is(column.Type.Name))
        {
            Differs(!holds, $"is {TextOf(there)}", TextOf(column));
        }

        if (holds && AcceptsOnlyJson(table.Target, there) && !AcceptsOnlyJson(shard.Table, column))
        {
            Differs(isMismatch: true, "accepts only JSON", "any text");
        }

        bool mayLackValue = table.Shards.Any(one => one.Table.Column(column.Name) is not { IsNullable: false });
        if (column.IsNullable != there.IsNullable && !there.IsGenerated && (column.IsNullable || !mayLackValue))
        {
            Differs(column.IsNullable, there.IsNullable ? "can be NULL" : "is NOT NULL", "not");
        }

        if (!HasSameCollation(there, column))
        {
            bool isInKey = shard.Table.Indexes.Any(
                index => index.IsUnique && index.Columns.Contains(column.Name, StringComparer.Ordinal));
            Differs(isInKey, $"has the collation {there.Collation}", column.Collation);
        }

        // MariaDB's sequences stay behind; the objects name them.
        bool isAlike = there.Type.Family == column.Type.Family && there.Type.Decimals == column.Type.Decimals
            && column.Default?.StartsWith("nextval(", StringComparison.Ordinal) is not true;
        if (!DefaultOf(there).Is(DefaultOf(column)) && !column.IsGenerated)
        {
            bool isExpression = there.Default is not null && column.Default is not null
                && (DefaultOf(there), DefaultOf(column)) is ("a default", _) or (_, "a default");
            Differs(!IsMerged && isAlike && !isExpression, $"has {DefaultOf(there)}", DefaultOf(column));
        }

        if (!AutomatismOf(there).Is(AutomatismOf(column)))
        {
            Differs(!IsMerged, AutomatismOf(there), AutomatismOf(column));
        }

        static string TextOf(ShownColumn one) => $"{one.Type} {one.Charset}".TrimEnd();
    }

    private bool HasSameCollation(ShownColumn there, ShownColumn column)
    {
        string own = table.Target.Server.Traits.Dialect.Of(column.Type.Charset).Word;
        return there.Collation is "" || column.Collation is "" || there.Type.Charset.Word.Is(own)
            || collations.CounterpartOf(own, out _)?.Is(there.Collation) is true;
    }
}
