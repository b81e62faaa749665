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
            Condition();

            // It may have a name, which servers forget.
            _ = _reader.Is("(") || _reader.Is("USING") ? "" : _reader.Name("(");
            return Index(IndexSchema.Primary, "UNIQUE", Method());
        }

        string kind = IndexKind();
        _ = _reader.TakeOneOf("INDEX", "KEY") is null && kind.Length is 0 ? throw _reader.Expected("an index") : true;
        Condition();
        string own = _reader.Is("(") || _reader.Is("USING") ? name : IndexName();
        return Index(own, kind, Method());
    }

    private AddIndex CreateIndex()
    {
        string kind = IndexKind();
        _reader.Expect("INDEX");
        Condition();
        string name = IndexName();
        string? method = Method();
        _reader.Expect("ON");
        QualifiedName table = Table();
        IndexSchema index = Index(name, kind, method);
        SkipWaiting();
        _ = Options();
        return new AddIndex(table, index) { IsConditional = _isConditional };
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

    /// <summary>Reads the columns of an index, and the options behind them.</summary>
    private IndexSchema Index(string name, string kind, string? method)
    {
        ImmutableArray<IndexColumn> parts = _reader.Enclosed(IndexPart);
        var details = new IndexDetails(name, method);
        while (IndexOption(details) is { } more)
        {
            details = more;
        }

        return _reader.Is("WHERE")
            ? throw NotSupported("An index with")
            : new IndexSchema(name.ToLowerInvariant(), parts, kind is "UNIQUE", kind is "UNIQUE" ? "" : kind)
            {
                Details = details,
                Order = _reader.Mark,
            };
    }

    /// <summary>As it is written.</summary>
    private string IndexName() => _reader.Name("the name of an index") is var name
        && name.ToLowerInvariant() is not IndexSchema.Primary
            ? name
            : throw new DdlException("AO-DDL-5204", "Only the primary key can be named PRIMARY.");

    private IndexDetails? IndexOption(IndexDetails details) =>
        _reader.Is("USING") || _reader.Is("TYPE") ? details with { Method = Method() }
        : _reader.Take("WITH", "PARSER") ? details with { Parser = _reader.Name("a parser") }
        : _reader.Peek(1).Kind is TokenKind.Text && _reader.Take("COMMENT") ? details with { Comment = _reader.Text() }
        : Visibility(out string? hidden) ? details with { Hidden = hidden }
        : _reader.TakeOneOf("CLUSTERED", "NONCLUSTERED") is not null || IgnoredOption() ? details
        : null;

    private IndexColumn IndexPart()
    {
        int mark = _reader.Mark;
        IndexColumn part = _reader.Is("(")
            ? new IndexColumn("") { Expression = ExpressionText.Read(_reader), Written = _reader.Since(mark) }
            : new IndexColumn(Column(), _reader.Is("(") ? _reader.Enclosed(_reader.Number)[0] : 0);
        return part with { IsDescending = _reader.TakeOneOf("ASC", "DESC") is "DESC" };
    }

    private string? Method() => _reader.TakeOneOf("USING", "TYPE") is not null
        && _reader.Name("BTREE or HASH").ToUpperInvariant() is ("BTREE" or "HASH") and var method
            ? method
            : null;

    /// <summary>Reads whether the optimizer looks at an index, in the words of both servers, if that follows.</summary>
    private bool Visibility(out string? hidden)
    {
        hidden = _reader.TakeOneOf("INVISIBLE", "IGNORED");
        return hidden is not null || _reader.Take("NOT", "IGNORED") || _reader.Take("VISIBLE");
    }
}
