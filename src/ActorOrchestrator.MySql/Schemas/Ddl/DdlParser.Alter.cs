namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <content>ALTER TABLE: its list becomes one statement for each specification.</content>
internal sealed partial class DdlParser
{
    private ImmutableArray<DdlStatement> AlterTable()
    {
        _ = _reader.Take("IF", "EXISTS");
        QualifiedName table = Table();
        SkipWaiting();
        ImmutableArray<DdlStatement>.Builder all = ImmutableArray.CreateBuilder<DdlStatement>();
        while (!_reader.IsAtEnd && !_reader.Is(";"))
        {
            all.AddRange(Specification(table));
            if (!_reader.Take(",") && !IsCharset() && !IsOption() && !_reader.Is("PARTITION"))
            {
                break;
            }
        }

        return AlterOrder.Of(all.ToImmutable());
    }

    private ImmutableArray<DdlStatement> Specification(QualifiedName table)
    {
        switch (_reader.TakeOneOf("ADD", "DROP", "MODIFY", "CHANGE", "RENAME", "ALTER", "CONVERT"))
        {
            case "ADD":
                return Add(table);
            case "DROP":
                return DropFrom(table) is { } dropped ? [dropped] : [];
            case "MODIFY":
                return [Modify(table, isChange: false)];
            case "CHANGE":
                return [Modify(table, isChange: true)];
            case "RENAME":
                return [Rename(table)];
            case "ALTER":
                return AlterPart(table) is { } altered ? [altered] : [];
            case "CONVERT":
                return _reader.Take("TO") && IsCharset()
                    ? [new SetCharset(table, CharsetAfter(Charset.None), Converts: true)]
                    : throw NotSupported("CONVERT");
        }

        return IsCharset() ? [new SetCharset(table, CharsetAfter(Charset.None), Converts: false)]
            : IgnoredOption() || Upkeep() ? []
            : throw NotSupported("ALTER TABLE with");
    }

    private ImmutableArray<DdlStatement> Add(QualifiedName table)
    {
        if (_reader.Is("PARTITION"))
        {
            _reader.SkipRest();
            return [];
        }

        if (_reader.Take("SYSTEM", "VERSIONING"))
        {
            return [];
        }

        _ = _reader.Take("COLUMN");
        _ = _reader.Take("IF", "NOT", "EXISTS");
        if (_reader.Is("("))
        {
            return [.. _reader.Enclosed(Part).SelectMany(part => Added(table, part))];
        }

        ImmutableArray<DdlStatement> added = Added(table, Part());
        SkipPlace();
        return added;
    }

    private static ImmutableArray<DdlStatement> Added(QualifiedName table, TablePart part) =>
        part.Column is { } column ? [new AddColumn(table, column)]
        : part.Index is { } index ? [new AddIndex(table, index)]
        : [];

    /// <returns>Null for what does not count.</returns>
    private AlterTable? DropFrom(QualifiedName table)
    {
        if (_reader.Take("PRIMARY", "KEY"))
        {
            return new DropIndex(table, IndexSchema.Primary);
        }

        if (_reader.Is("PARTITION"))
        {
            throw Unlogged("DROP PARTITION");
        }

        if (_reader.Take("SYSTEM", "VERSIONING") || _reader.Take("PERIOD", "FOR", "SYSTEM_TIME"))
        {
            return null;
        }

        string? what = _reader.TakeOneOf("INDEX", "KEY", "CONSTRAINT", "CHECK", "FOREIGN", "COLUMN");
        _ = what is "FOREIGN" && !_reader.Take("KEY") ? throw _reader.Expected("KEY") : true;
        _ = _reader.Take("IF", "EXISTS");
        string name = Column();
        _ = _reader.TakeOneOf("RESTRICT", "CASCADE");
        return what switch
        {
            "INDEX" or "KEY" => new DropIndex(table, name),
            "CONSTRAINT" => new DropIndex(table, name, IsConstraint: true),
            "CHECK" or "FOREIGN" => null,
            _ => new DropColumn(table, name),
        };
    }

    private ModifyColumn Modify(QualifiedName table, bool isChange)
    {
        _ = _reader.Take("COLUMN");
        _ = _reader.Take("IF", "EXISTS");
        string? old = isChange ? Column() : null;
        ColumnDefinition definition = Definition();
        SkipPlace();
        return new ModifyColumn(table, old ?? definition.Column.Name, definition);
    }

    private DdlStatement Rename(QualifiedName table)
    {
        if (_reader.Take("COLUMN"))
        {
            _ = _reader.Take("IF", "EXISTS");
            string column = Column();
            _reader.Expect("TO");
            return new RenameColumn(table, column, Column());
        }

        if (_reader.TakeOneOf("INDEX", "KEY") is not null)
        {
            _ = _reader.Take("IF", "EXISTS");
            string index = IndexName();
            _reader.Expect("TO");
            return new RenameIndex(table, index, IndexName());
        }

        _ = _reader.TakeOneOf("TO", "AS", "=");
        return new RenameTable(table, Table());
    }

    /// <returns>Null for what does not count.</returns>
    private SetDefault? AlterPart(QualifiedName table)
    {
        if (_reader.TakeOneOf("INDEX", "KEY", "CHECK", "CONSTRAINT") is not null)
        {
            _ = _reader.Take("IF", "EXISTS");
            _ = _reader.Name("a name");
            return SkipVisibility() || _reader.Take("NOT", "ENFORCED") || _reader.Take("ENFORCED")
                ? null
                : throw _reader.Expected("VISIBLE, INVISIBLE or ENFORCED");
        }

        _ = _reader.Take("COLUMN");
        _ = _reader.Take("IF", "EXISTS");
        string column = Column();
        if (_reader.Take("DROP", "DEFAULT"))
        {
            return new SetDefault(table, column, null);
        }

        _reader.Expect("SET");
        if (SkipVisibility())
        {
            return null;
        }

        _reader.Expect("DEFAULT");
        return new SetDefault(table, column, LiteralText.Read(_reader));
    }

    /// <summary>The order of columns does not count (L4).</summary>
    private void SkipPlace()
    {
        if (!_reader.Take("FIRST") && _reader.Take("AFTER"))
        {
            _ = Column();
        }
    }
}
