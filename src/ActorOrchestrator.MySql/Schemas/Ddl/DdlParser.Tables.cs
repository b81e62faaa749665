namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <content>CREATE TABLE.</content>
internal sealed partial class DdlParser
{
    private DdlStatement CreateTable()
    {
        bool ifMissing = _reader.Take("IF", "NOT", "EXISTS");
        QualifiedName table = Table();
        if (_reader.Take("LIKE"))
        {
            return new CreateTableLike(table, Table(), ifMissing);
        }

        if (_reader.Take("(", "LIKE"))
        {
            QualifiedName like = Table();
            _reader.Expect(")");
            return new CreateTableLike(table, like, ifMissing);
        }

        _awaitsFirstTimestamp = true;
        ImmutableArray<TablePart> parts =
            _reader.Is("(") ? _reader.Enclosed(Part) : throw NotSupported("CREATE TABLE with");
        Charset charset = Options() is var named && named.Name is not "" ? named : named.In(Inherited());
        if (_reader.Is("PARTITION"))
        {
            _details = _details with { Partitions = PartitionText.Read(_reader) };
        }

        return _reader.Is("AS") || _reader.Is("SELECT") || _reader.Is("IGNORE") || _reader.Is("REPLACE")
            ? throw NotSupported("CREATE TABLE with")
            : new CreateTable(table, Build(table, parts, charset), ifMissing)
            {
                Keys =
                [
                    .. parts.SelectMany(part => part.Column?.Keys() ?? []).Select(key => new AddIndex(table, key)),
                    .. parts.Select(part => part.Index).OfType<IndexSchema>().Select(key => new AddIndex(table, key)),
                    .. ForeignKeyParts(table),
                ],
            };
    }

    private TableSchema Build(QualifiedName table, ImmutableArray<TablePart> parts, Charset charset)
    {
        ImmutableArray<ColumnDefinition> columns = [.. parts.Select(part => part.Column).OfType<ColumnDefinition>()];
        string? twice = columns.CountBy(column => column.Column.Name, StringComparer.Ordinal)
            .FirstOrDefault(count => count.Value > 1).Key;
        if (columns.IsEmpty || twice is not null)
        {
            string wrong = twice is null ? "has no column" : $"has two columns {Quoted.Write(twice)}";
            throw new DdlException("AO-DDL-5205", $"The table {Quoted.Write(table.Table)} {wrong}.");
        }

        TableDetails details = _details with { IgnoresForeignKeys = NamesOtherEngine is true };
        var bare = new TableSchema([.. columns.Select(column => column.Column)], [], charset, details);
        IEnumerable<IndexSchema> indexes = parts.Select(part => part.Index).OfType<IndexSchema>();
        DdlResult built = AddIndex.To(bare, columns.SelectMany(column => column.Keys()).Concat(indexes), null);
        TableSchema schema = built.Schema
            ?? throw new DdlException("AO-DDL-5205", $"The table {Quoted.Write(table.Table)}: {built.Reason}");

        // An implied index can have a taken name only if the server has replaced it with a later one.
        return ForeignKeyParts(table).Aggregate(schema, (before, part) => part.Try(before).Schema!);
    }

    /// <summary>A column, an index, or neither: another constraint.</summary>
    private TablePart Part()
    {
        string name = "";
        if (_reader.Take("CONSTRAINT"))
        {
            Condition();
            name = IsIndex() || IsConstraint() ? "" : _reader.Name("a column");
            return IsConstraint() ? Constraint(name) : new TablePart(Index: Index(name));
        }

        return IsConstraint() ? Constraint(name)
            : IsIndex() ? new TablePart(Index: Index(name))
            : new TablePart(Definition());
    }

    /// <summary>What stands between the commas of CREATE TABLE, and behind ADD.</summary>
    private readonly record struct TablePart(ColumnDefinition? Column = null, IndexSchema? Index = null);
}
