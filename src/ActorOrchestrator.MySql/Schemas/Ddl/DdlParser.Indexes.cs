namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <content>Indexes, wherever they stand.</content>
internal sealed partial class DdlParser
{
    private bool IsIndex() => _reader.Is("PRIMARY") || _reader.Is("UNIQUE") || _reader.Is("INDEX") || _reader.Is("KEY")
        || _reader.Is("FULLTEXT") || _reader.Is("SPATIAL")
        || (_reader.Is("VECTOR") && (_reader.Is("INDEX", 1) || _reader.Is("KEY", 1)));

    /// <param name="name">That of its constraint, if it has one.</param>
    private IndexSchema Index(string name)
    {
        if (_reader.Take("PRIMARY", "KEY"))
        {
            // It may have a name, which servers forget.
            _ = _reader.Is("(") || _reader.Is("USING") ? "" : _reader.Name("(");
            SkipMethod();
            return new IndexSchema(IndexSchema.Primary, Parts(), IsUnique: true);
        }

        string kind = IndexKind();
        _ = _reader.TakeOneOf("INDEX", "KEY") is null && kind.Length is 0 ? throw _reader.Expected("an index") : true;
        _ = _reader.Take("IF", "NOT", "EXISTS");
        string own = _reader.Is("(") || _reader.Is("USING") ? name : IndexName();
        SkipMethod();
        return Index(own, kind);
    }

    private AddIndex CreateIndex()
    {
        string kind = IndexKind();
        _reader.Expect("INDEX");
        _ = _reader.Take("IF", "NOT", "EXISTS");
        string name = IndexName();
        SkipMethod();
        _reader.Expect("ON");
        QualifiedName table = Table();
        IndexSchema index = Index(name, kind);
        SkipWaiting();
        _ = Options();
        return new AddIndex(table, index);
    }

    private DropIndex DropIndex()
    {
        _ = _reader.Take("IF", "EXISTS");
        string name = _reader.Name("an index").ToLowerInvariant();
        _reader.Expect("ON");
        var drop = new DropIndex(Table(), name);
        SkipWaiting();
        _ = Options();
        return drop;
    }

    private string IndexKind() => _reader.TakeOneOf("UNIQUE", "FULLTEXT", "SPATIAL", "VECTOR") ?? "";

    private IndexSchema Index(string name, string kind) =>
        new(name, Parts(), kind is "UNIQUE", kind is "UNIQUE" ? "" : kind);

    private string IndexName() => _reader.Name("the name of an index").ToLowerInvariant() is var name
        && name is not IndexSchema.Primary
            ? name
            : throw new DdlException("AO-DDL-5204", "Only the primary key can be named PRIMARY.");

    private ImmutableArray<IndexColumn> Parts()
    {
        ImmutableArray<IndexColumn> parts = _reader.Enclosed(IndexPart);
        SkipMethod();
        while (_reader.Take("WITH", "PARSER") ? _reader.Name("a parser").Length > 0
            : SkipVisibility() || _reader.TakeOneOf("CLUSTERED", "NONCLUSTERED") is not null || IgnoredOption())
        {
            SkipMethod();
        }

        return _reader.Is("WHERE") ? throw NotSupported("An index with") : parts;
    }

    private IndexColumn IndexPart()
    {
        IndexColumn part = _reader.Is("(")
            ? new IndexColumn("") { Expression = ExpressionText.Read(_reader) }
            : new IndexColumn(Column(), _reader.Is("(") ? _reader.Enclosed(_reader.Number)[0] : 0);
        _ = _reader.TakeOneOf("ASC", "DESC");
        return part;
    }

    /// <summary>BTREE or HASH: how a server finds rows is its own affair.</summary>
    private void SkipMethod()
    {
        if (_reader.TakeOneOf("USING", "TYPE") is not null)
        {
            _ = _reader.Name("BTREE or HASH");
        }
    }

    /// <summary>Whether the optimizer looks at an index, in the words of both servers.</summary>
    private bool SkipVisibility() => _reader.Take("NOT", "IGNORED")
        || _reader.TakeOneOf("VISIBLE", "INVISIBLE", "IGNORED") is not null;
}
