namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <content>Constraints that are no index. Foreign keys are kept; what a source has taken satisfies the others.
/// </content>
internal sealed partial class DdlParser
{
    /// <summary>The foreign keys of the statement, each with the name of the index that it would get.</summary>
    private readonly List<(ForeignKey Key, string Index, string WrittenIndex, int Mark)> _foreignKeys = [];

    /// <summary>Whether the statement that was read names another engine than InnoDB; null if it names none.</summary>
    public bool? NamesOtherEngine { get; private set; }

    private bool IsConstraint() => _reader.Is("FOREIGN") || _reader.Is("CHECK")
        || (_reader.Is("PERIOD") && _reader.Is("FOR", 1));

    /// <param name="name">What follows CONSTRAINT; empty for nothing.</param>
    private TablePart Constraint(string name)
    {
        if (_reader.Take("PERIOD", "FOR"))
        {
            _ = _reader.Name("a period");
            _ = _reader.Enclosed(Column);
        }
        else if (_reader.Take("CHECK"))
        {
            _ = ExpressionText.Read(_reader);
            SkipEnforcement();
        }
        else
        {
            _reader.Expect("FOREIGN", "KEY");
            _ = _reader.Take("IF", "NOT", "EXISTS");
            string index = _reader.Is("(") ? "" : _reader.Name("the name of an index");
            ForeignKey key = Reference(
                name is "" && ddl.Session is { NamesKeysByIndex: true } ? index : name, _reader.Enclosed(Column));
            _foreignKeys.Add((key, name is "" ? index : name, index, _reader.Mark));
        }

        return default;
    }

    private void InlineReference(string name, string column)
    {
        ForeignKey key = Reference(name, [column]);
        if (ddl.Session is { HasInlineKeys: true })
        {
            _foreignKeys.Add((key, name, "", _reader.Mark));
        }
    }

    /// <summary>Reads REFERENCES with all that may follow.</summary>
    private ForeignKey Reference(string name, ImmutableArray<string> columns)
    {
        _reader.Expect("REFERENCES");
        string first = _reader.Name("a table");
        QualifiedName parent = _reader.Take(".") ? new(first, _reader.Name("a table")) : new("", first);
        ImmutableArray<string> implied = ddl.Session is { Flavor: ServerFlavor.MariaDb } ? columns : [];
        var key = new ForeignKey(name, columns, parent, _reader.Is("(") ? _reader.Enclosed(Column) : implied);
        while (true)
        {
            if (_reader.Take("ON", "DELETE"))
            {
                key = key with { OnDelete = Action() };
            }
            else if (_reader.Take("ON", "UPDATE"))
            {
                key = key with { OnUpdate = Action() };
            }
            else if (_reader.Take("MATCH"))
            {
                _ = _reader.Name("FULL, PARTIAL or SIMPLE");
            }
            else
            {
                return key;
            }
        }
    }

    private string Action()
    {
        if (_reader.Take("SET", "NULL"))
        {
            return "SET NULL";
        }

        if (_reader.Take("SET", "DEFAULT") || _reader.Take("NO", "ACTION"))
        {
            return "NO ACTION";
        }

        return _reader.TakeOneOf("CASCADE", "RESTRICT") ?? throw _reader.Expected("a foreign key action");
    }

    /// <summary>What the foreign keys of the statement add to its table: indexes first, for the keys that none serves.
    /// Only servers imply them; SHOW CREATE TABLE names them all.</summary>
    private IEnumerable<AlterTable> ForeignKeyParts(QualifiedName table)
    {
        bool isIgnored = NamesOtherEngine is true || ddl.Session is { IgnoresForeignKeys: true };
        return
        [
            .. from one in _foreignKeys
               where ddl.Session is not null
               orderby one.Key.Columns.Length descending
               let index = new IndexSchema(
                   one.Index.ToLowerInvariant(), [.. one.Key.Columns.Select(column => new IndexColumn(column))])
               select new AddIndex(table, index with { Details = new IndexDetails(one.Index), Order = one.Mark })
               {
                   ImpliedBy = one.Key,
               },
            .. from one in _foreignKeys
               where !isIgnored
               select new AddForeignKey(table, one.Key) { IndexName = one.WrittenIndex },
        ];
    }

    private void SkipEnforcement() => _ = _reader.Take("NOT", "ENFORCED") || _reader.Take("ENFORCED");
}
