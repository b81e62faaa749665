using System.Runtime.InteropServices;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Downstream;

/// <summary>Where the values of changes of one kind go in a table. Worked out once for many rows.</summary>
internal sealed class RowLayout
{
    private readonly TableSchema _schema;
    private readonly bool _isRepeated;
    private readonly int[] _valueAt;
    private readonly ImmutableArray<int> _key;
    private readonly int[] _keyAt;

    /// <summary>What changes do not name: all of it for new rows, generated columns for others.</summary>
    private readonly MissingValues? _missing;

    /// <param name="change">The first of its kind.</param>
    /// <param name="schema">Of the table.</param>
    /// <param name="key">The columns of its key.</param>
    /// <param name="isRepeated">See <see cref="DownstreamBatch.IsRepeated"/>.</param>
    /// <exception cref="RunnerException">AO-WRK-4216: a column is missing here or there.</exception>
    public RowLayout(RowChange change, TableSchema schema, ImmutableArray<int> key, bool isRepeated)
    {
        (_schema, _key, _isRepeated) = (schema, key, isRepeated);
        RowKind kind = change.Kind;
        _valueAt = [.. schema.Columns.Select(column => kind.Names.IndexOf(column.Name, StringComparer.Ordinal))];
        _keyAt = kind.KeyNames.IsEmpty
            ? []
            : [.. key.Select(at => kind.KeyNames.IndexOf(schema.Columns[at].Name, StringComparer.Ordinal))];
        string? unknown = kind.Names.FirstOrDefault(column => schema.Column(column) is null);
        if (unknown is not null || _keyAt.Contains(-1))
        {
            string problem = unknown is not null
                ? $"has no column {Quoted.Write(unknown)}"
                : $"has the key {schema.Key!.ColumnList}, which the event does not provide";
            throw Misfit(change, problem);
        }

        int[] missing =
        [
            .. Enumerable.Range(0, _valueAt.Length).Where(at =>
                _valueAt[at] < 0 && (_keyAt.Length is 0 || schema.Columns[at].Generated is not null)),
        ];
        _missing = missing is [] ? null : new MissingValues(schema, missing);
    }

    /// <summary>The key by which the table has the row of a change; null for a new one.</summary>
    public string? OldKey(RowChange change)
    {
        if (_keyAt.Length is 0)
        {
            return null;
        }

        var key = ImmutableArray.CreateBuilder<string>(_keyAt.Length);
        for (int i = 0; i < _keyAt.Length; i++)
        {
            key.Add(Fitted(change, _schema.Columns[_key[i]], change.Key[_keyAt[i]]));
        }

        return RowKey.Of(key.MoveToImmutable());
    }

    /// <summary>A row of the table.</summary>
    /// <param name="change">Of the kind that this was made for.</param>
    /// <param name="old">What it was; null for a new one.</param>
    /// <exception cref="RunnerException">AO-WRK-4216: a value does not fit its column here.</exception>
    public ImmutableArray<string> Values(RowChange change, DownstreamRow? old)
    {
        string[] values = new string[_valueAt.Length];
        for (int i = 0; i < values.Length; i++)
        {
            values[i] = _valueAt[i] >= 0 ? Fitted(change, _schema.Columns[i], change.Values[_valueAt[i]])
                : old is not null ? old.Values[i]
                : JsonText.Null;
        }

        // A log that brings generated columns itself leaves out those that stay the same.
        return _missing?.Fill(values, change.Time) is { } problem && old is null && !_isRepeated
            ? throw Misfit(change, $"has a column that the row does not name. {problem}")
            : ImmutableCollectionsMarshal.AsImmutableArray(values);
    }

    private static RunnerException Misfit(RowChange change, string problem) => new(
        "AO-WRK-4216",
        $"The row of {change.Kind.Origin.Table} at {change.Position} does not fit: {change.Kind.Target} "
        + $"{problem.TrimEnd('.')}. Fix the line, or the table, and run ao dm task resume <task>.");

    /// <summary>What a database holds in a column of this type is valid, even if strict mode refuses it.</summary>
    private static bool IsStoredUpstream(RowKind kind, ColumnSchema column, string json) => kind.IsVerified
        && json is not JsonText.Null && column.Type.Equals(kind.Definition?.Schema.Column(column.Name)?.Type);

    /// <summary>A shard can be behind the table, or before it: 5 is '5' where the column is text already.</summary>
    private string Fitted(RowChange change, ColumnSchema column, string json)
    {
        string? value = json is JsonText.Null && column is { IsNullable: false, Generated: null }
            ? null
            : ValueFit.Fit(column.Type, json);
        return value ?? (_isRepeated || IsStoredUpstream(change.Kind, column, json) ? json : throw Misfit(
            change,
            json is JsonText.Null
                ? $"does not allow NULL in {Quoted.Write(column.Name)}"
                : $"has {column.Type} in {Quoted.Write(column.Name)}, but the value is not of that type"));
    }
}
