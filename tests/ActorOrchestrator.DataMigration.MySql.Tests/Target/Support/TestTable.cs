using ActorOrchestrator.DataMigration.Connectors;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;

/// <summary>Makes the changes of an upstream table. A row is its JSON values with | between them.</summary>
internal sealed class TestTable(TableName name, string columns, bool mustExist = true)
{
    private readonly TableDefinition _definition = TableDefinition.Parse($"CREATE TABLE t ({columns})");
    private readonly Dictionary<(string, string), RowKind> _kinds = [];
    private long _offset;

    public TableName Name => name;

    public string CreateSql => $"CREATE TABLE {name} ({columns})";

    private string All => string.Join('|', _definition.Names);

    public RowChange Insert(string row) => Change("", "", All, row);

    public RowChange Update(string old, string row) => Change(All, old, All, row);

    public RowChange Delete(string old) => Change(All, old, "", "");

    public RowChange Change(string keyNames, string old, string names, string row)
    {
        if (!_kinds.TryGetValue((keyNames, names), out RowKind? kind))
        {
            var origin = new RowOrigin("s", new TableName("up", name.Table));
            _kinds[(keyNames, names)] = kind = new RowKind(name, origin, Split(keyNames), Split(names))
            {
                MustExist = mustExist,
                Definition = _definition,
            };
        }

        return new RowChange(kind, Split(old), Split(row), new LogPosition("log", ++_offset), 0);
    }

    private static ImmutableArray<string> Split(string text) => text is "" ? [] : [.. text.Split('|')];
}
