using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;
using static ActorOrchestrator.ChangeCapture.Changes.TableStep;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Finds the <see cref="TableStep"/>s of a statement. Pure.</summary>
/// <remarks>The server has accepted the statement, so only the first words of each clause are read. Unlike the parser
/// of migrations, it thus takes types and options that it does not know.</remarks>
internal sealed class StepReader
{
    private readonly DdlReader _reader;
    private readonly string _schema;
    private readonly bool _isStrict;
    private readonly bool _lowersNames;
    private readonly List<TableStep> _steps = [];

    private StepReader(string sql, string schema, TextModes modes, bool lowersNames)
    {
        (_reader, _schema, _lowersNames) = (new DdlReader(sql, modes), schema, lowersNames);
        _isStrict = (modes & TextModes.Strict) is not TextModes.None;
    }

    /// <param name="sql">One statement.</param>
    /// <param name="schema">The schema of names without one.</param>
    /// <param name="modes">Of its session.</param>
    /// <param name="lowersNames">Whether the server's rows name their tables in lower case.</param>
    /// <exception cref="DdlException">It is about tables, but cannot be read.</exception>
    public static ImmutableArray<TableStep> Read(string sql, string schema, TextModes modes, bool lowersNames)
    {
        var reader = new StepReader(sql, schema, modes, lowersNames);
        reader.ReadStatement();
        return [.. reader._steps];
    }

    private void ReadStatement()
    {
        StatementHead.SkipSettings(_reader);
        switch (_reader.TakeOneOf("CREATE", "ALTER", "RENAME", "DROP", "TRUNCATE"))
        {
            case "CREATE":
                ReadCreate();
                break;
            case "ALTER":
                ReadAlter();
                break;
            case "RENAME" when TakeTables():
                _steps.AddRange(_reader.List(ReadRename));
                break;
            case "DROP" when TakeTables():
                _steps.AddRange(_reader.List(() => new Dropped(Table())));
                break;
            case "DROP" when TakeSchema():
                _steps.Add(new Dropped(new(Name(), "")));
                break;
            case "TRUNCATE":
                _reader.Take("TABLE");
                _steps.Add(new Emptied(Table(), "TRUNCATE"));
                break;
            default:
                break;
        }
    }

    private void ReadCreate()
    {
        bool replaces = _reader.Take("OR", "REPLACE");
        if (replaces && TakeSchema())
        {
            _steps.Add(new Dropped(new(Name(), "")));
            return;
        }

        if (!TakeTables())
        {
            return;
        }

        QualifiedName table = Table();
        if (replaces)
        {
            _steps.Add(new Dropped(table));
        }

        if (_reader.Take("LIKE") || _reader.Take("(", "LIKE"))
        {
            _steps.Add(new Copied(table, Table()));
            return;
        }

        var names = ImmutableHashSet.CreateBuilder<string>(StringComparer.OrdinalIgnoreCase);
        while (!_reader.IsAtEnd)
        {
            if (_reader.Any() is { Kind: TokenKind.Word or TokenKind.Name } name)
            {
                names.Add(name.Text);
            }
        }

        _steps.Add(new Created(table, names.ToImmutable()));
    }

    private Renamed ReadRename()
    {
        QualifiedName table = Table();
        SkipWait();
        _reader.Expect("TO");
        return new Renamed(table, Table());
    }

    private void ReadAlter()
    {
        bool ignores = false;
        while (_reader.TakeOneOf("ONLINE", "IGNORE") is { } word)
        {
            ignores |= word is "IGNORE";
        }

        if (!TakeTables())
        {
            return;
        }

        QualifiedName table = Table();
        QualifiedName? renamed = null;
        List<(string, string?)> columns = [];
        SkipWait();
        do
        {
            if (!_isStrict
                && (_reader.Is("MODIFY") || _reader.Is("CHANGE") || (_reader.Is("CONVERT") && _reader.Is("TO", 1))))
            {
                _steps.Add(new Rewritten(table, "an ALTER TABLE without a strict sql_mode"));
            }

            if (!TakeRows(table) && !TakeColumn(columns) && _reader.Take("RENAME")
                && _reader.TakeOneOf("INDEX", "KEY") is null)
            {
                _reader.TakeOneOf("TO", "AS", "=");
                renamed = Table();
            }

            ReadRest(table);
        }
        while (_reader.Take(","));

        // With IGNORE, a new unique key deletes the rows that it finds twice. Checks and partitions may delete some.
        if (ignores)
        {
            const string By = "ALTER IGNORE TABLE";
            _steps.AddRange(new RowsLeft(table, By), new Rewritten(table, By));
        }

        if (columns is not [])
        {
            _steps.Add(new ColumnsChanged(table, [.. columns]));
        }

        if (renamed is { } to)
        {
            _steps.Add(new Renamed(table, to));
        }
    }

    private bool TakeRows(QualifiedName table)
    {
        int before = _steps.Count;
        if (_reader.Is("PARTITION", 1) && _reader.TakeOneOf("DROP", "TRUNCATE", "DISCARD") is { } verb)
        {
            _steps.Add(new RowsLeft(table, $"{verb} PARTITION"));
        }
        else if (_reader.Take("DISCARD", "TABLESPACE"))
        {
            _steps.Add(new Emptied(table, "DISCARD TABLESPACE"));
        }
        else if (_reader.Take("IMPORT", "TABLESPACE") || _reader.Take("IMPORT", "PARTITION"))
        {
            _steps.Add(new RowsCame(table, "IMPORT TABLESPACE"));
        }
        else if (_reader.Take("REORGANIZE", "PARTITION"))
        {
            ReadReorganize(table);
        }
        else if (_reader.Take("EXCHANGE", "PARTITION"))
        {
            QualifiedName other = Partner("WITH");
            Move(table, other, "EXCHANGE PARTITION");
            Move(other, table, "EXCHANGE PARTITION");
        }
        else if (_reader.Take("CONVERT", "PARTITION"))
        {
            Move(table, Partner("TO"), "CONVERT PARTITION");
        }
        else if (_reader.Take("CONVERT", "TABLE"))
        {
            QualifiedName other = Table();
            _steps.AddRange(new Copied(table, other), new Dropped(other), new RowsCame(table, "CONVERT TABLE"));
        }

        return _steps.Count > before;
    }

    /// <summary>New ranges must cover the old ones, but rows whose value is in none of the new lists are deleted.
    /// </summary>
    private void ReadReorganize(QualifiedName table)
    {
        for (; !_reader.IsAtEnd; _ = _reader.Any())
        {
            if (_reader.Is("VALUES") && _reader.Is("IN", 1))
            {
                _steps.Add(new RowsLeft(table, "REORGANIZE PARTITION"));
                return;
            }
        }
    }

    private void Move(QualifiedName from, QualifiedName to, string by) =>
        _steps.AddRange(new Copied(to, from), new RowsLeft(from, by), new RowsCame(to, by));

    private QualifiedName Partner(string word)
    {
        _reader.Name("a partition");
        _reader.Expect(word, "TABLE");
        return Table();
    }

    private bool TakeColumn(List<(string, string?)> columns)
    {
        if (_reader.Take("RENAME", "COLUMN") || _reader.Take("CHANGE"))
        {
            string old = Column();
            _reader.Take("TO");
            columns.Add((old, Column()));
            return true;
        }

        if (!_reader.Take("DROP"))
        {
            return false;
        }

        if (_reader.TakeOneOf("INDEX", "KEY", "PRIMARY", "FOREIGN", "CONSTRAINT", "CHECK") is null
            && !_reader.Take("SYSTEM", "VERSIONING") && !_reader.Take("PERIOD", "FOR") && !_reader.Take("PERIOD", "IF"))
        {
            columns.Add((Column(), null));
        }

        return true;
    }

    private void ReadRest(QualifiedName table)
    {
        while (!_reader.IsAtEnd && !_reader.Is(","))
        {
            if (_reader.Is("ENGINE") && _reader.Peek(_reader.Is("=", 1) ? 2 : 1).Text
                .Equals("BLACKHOLE", StringComparison.OrdinalIgnoreCase))
            {
                _steps.Add(new Emptied(table, "ENGINE=BLACKHOLE"));
            }

            if (!_reader.SkipEnclosed())
            {
                _reader.Any();
            }
        }
    }

    private void SkipWait()
    {
        if (_reader.TakeOneOf("WAIT", "NOWAIT") is "WAIT")
        {
            _reader.Any();
        }
    }

    private bool TakeTables() => TakeNoun("TABLE", "TABLES");

    private bool TakeSchema() => TakeNoun("DATABASE", "SCHEMA");

    private bool TakeNoun(params ReadOnlySpan<string> spellings)
    {
        if (_reader.TakeOneOf(spellings) is null)
        {
            return false;
        }

        _reader.Take("IF", "EXISTS");
        _reader.Take("IF", "NOT", "EXISTS");
        return true;
    }

    private string Column()
    {
        _reader.Take("COLUMN");
        _reader.Take("IF", "EXISTS");
        return _reader.ColumnName();
    }

    private QualifiedName Table() => LogDialect.Spell(_reader.TableName(_schema), _lowersNames);

    private string Name() => _lowersNames ? _reader.Name("a name").ToLowerInvariant() : _reader.Name("a name");
}
