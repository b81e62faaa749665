using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Drops, masks and hashes columns before any sink sees them. Pure; for one thread at a time.</summary>
internal sealed class ColumnRules
{
    private const string Mask = "****";

    private readonly ImmutableArray<ColumnRule> _rules;
    private readonly byte[] _hashKey;
    private readonly TableCache<ChangeTable, Shape?> _shapes;

    public ColumnRules(FeedSpec spec)
    {
        (_rules, _hashKey) = (spec.Columns, Encoding.UTF8.GetBytes(spec.HashKey));
        _shapes = new(ShapeOf);
    }

    private enum Treatment
    {
        Keep,
        Hash,
        Mask,
        Drop,
    }

    /// <exception cref="FeedException">AO-CAP-8205: a rule would take the key away.</exception>
    public Change Apply(Change change) => _rules.IsEmpty || _shapes[change.Table] is not { } shape ? change
        : change with { Table = shape.Table, Before = Apply(change.Before, shape), After = Apply(change.After, shape) };

    /// <inheritdoc cref="Apply(Change)"/>
    public ChangeTable Apply(ChangeTable table) => _shapes[table]?.Table ?? table;

    /// <summary>Where rules differ, the strictest one holds.</summary>
    private static Treatment TreatmentOf(string column, ColumnRule[] rules)
    {
        bool In(ImmutableArray<string> names) => names.Contains(column, StringComparer.OrdinalIgnoreCase);
        return rules.Max(rule =>
            In(rule.Drop) ? Treatment.Drop
            : In(rule.Mask) ? Treatment.Mask
            : In(rule.Hash) ? Treatment.Hash
            : rule.Keep.IsEmpty || In(rule.Keep) ? Treatment.Keep
            : Treatment.Drop);
    }

    private Shape? ShapeOf(ChangeTable table)
    {
        if (_rules.Where(rule => rule.Table.Matches(table.Id)).ToArray() is not [_, ..] rules)
        {
            return null;
        }

        Treatment[] all = [.. table.Columns.Select(column => TreatmentOf(column.Name, rules))];
        if (table.Key.Where(at => all[at] > Treatment.Hash).ToArray() is [var lost, ..])
        {
            throw new FeedException(
                "AO-CAP-8205",
                $"{table}.{table.Columns[lost].Name} is part of the primary key, which consumers need. Keep or hash "
                + "it in the column rules.");
        }

        int[] kept = [.. Enumerable.Range(0, all.Length).Where(at => all[at] is not Treatment.Drop)];
        IEnumerable<ChangeColumn> columns = kept.Select(at =>
            all[at] is Treatment.Keep ? table.Columns[at] : new ChangeColumn(table.Columns[at].Name, ColumnKind.Text));
        return new Shape(
            new ChangeTable(table.Schema, table.Name, [.. columns], [.. table.Key.Select(at => kept.IndexOf(at))]),
            kept,
            all);
    }

    private ChangeRow? Apply(ChangeRow? row, Shape shape)
    {
        if (row is null)
        {
            return null;
        }

        object?[] values = new object?[shape.Kept.Length];
        foreach ((int to, int from) in shape.Kept.Index())
        {
            values[to] = row[from] is not { } value ? null : shape.Treatments[from] switch
            {
                Treatment.Mask => Mask,
                Treatment.Hash => Convert.ToHexStringLower(
                    HMACSHA256.HashData(_hashKey, ValueJson.Plain(value, row.Table.Columns[from]))),
                _ => value,
            };
        }

        return new ChangeRow(shape.Table, values);
    }

    private sealed record Shape(ChangeTable Table, int[] Kept, Treatment[] Treatments);
}
