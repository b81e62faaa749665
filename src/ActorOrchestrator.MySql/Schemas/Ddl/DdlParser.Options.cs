using System.Collections.Frozen;

namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <content>Options of schemas and tables: the charset counts, how and where a server stores them does not.</content>
internal sealed partial class DdlParser
{
    /// <summary>Options whose value may stand without an equals sign.</summary>
    private static readonly FrozenSet<string> Ignored = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase, "ALGORITHM", "LOCK", "COMMENT", "ENGINE", "TYPE", "AUTO_INCREMENT",
        "ROW_FORMAT", "AVG_ROW_LENGTH", "CHECKSUM", "TABLE_CHECKSUM", "COMPRESSION", "CONNECTION", "DELAY_KEY_WRITE",
        "ENCRYPTION", "INSERT_METHOD", "KEY_BLOCK_SIZE", "MAX_ROWS", "MIN_ROWS", "PACK_KEYS", "PASSWORD",
        "STATS_AUTO_RECALC", "STATS_PERSISTENT", "STATS_SAMPLE_PAGES", "PAGE_CHECKSUM", "TRANSACTIONAL",
        "AUTOEXTEND_SIZE", "TABLESPACE", "ENGINE_ATTRIBUTE", "SECONDARY_ENGINE_ATTRIBUTE", "SECONDARY_ENGINE",
        "PARSER", "UNION", "ATTRIBUTES");

    /// <summary>Whether a charset or collation follows.</summary>
    private bool IsCharset()
    {
        int ahead = _reader.Is("DEFAULT") ? 1 : 0;
        return _reader.Is("CHARSET", ahead) || _reader.Is("COLLATE", ahead)
            || (_reader.Is("CHARACTER", ahead) && _reader.Is("SET", ahead + 1));
    }

    /// <summary>Reads all options that follow, with or without commas.</summary>
    /// <returns>The last charset among them; none if there is none.</returns>
    private Charset Options()
    {
        Charset charset = Charset.None;
        while (true)
        {
            if (IsCharset())
            {
                charset = CharsetAfter(charset);
            }
            else if (!TableOption())
            {
                return charset;
            }

            _ = _reader.Take(",");
        }
    }

    /// <summary>Reads CHARACTER SET and COLLATE, in any order: a collation counts more than its own charset.</summary>
    private Charset CharsetAfter(Charset charset)
    {
        while (IsCharset())
        {
            _ = _reader.Take("DEFAULT");
            bool isCollation = _reader.Take("COLLATE");
            _ = isCollation || _reader.Take("CHARSET") || _reader.Take("CHARACTER", "SET");
            _ = _reader.Take("=");
            string word = _reader.Next.Kind is TokenKind.Text ? _reader.Text() : _reader.Name("a charset or collation");
            Charset named = word.ToUpperInvariant() is "DEFAULT" ? isCollation ? charset : Inherited()
                : isCollation ? Charset.Collated(word)
                : Charset.Named(word);
            if (named is { Name: "utf8mb4", Exact: null } && ddl.Session is { Utf8Collation: not "" and var own })
            {
                named = Charset.Collated(own);
            }

            charset = named.Name is "" && charset.Name is not "" ? named.In(charset)
                : isCollation || !named.Name.Is(charset.Name) ? named
                : charset;
        }

        return charset;
    }

    /// <summary>The charset of what names none. That of a server is never guessed: it decides what bytes mean.
    /// </summary>
    private Charset Inherited() => (_subject is null ? ddl.Session?.ServerCollation : ddl.Inherited) switch
    {
        { Length: > 0 } word => Charset.OfWord(word),
        _ when ddl.Session is null => Charset.Default,
        _ => throw new DdlException(
            "AO-DDL-5203", "The default character set is not known here: the statement needs a CHARACTER SET."),
    };

    /// <summary>Reads an option that is not a charset, if one follows, and notes those that hold on any server.
    /// </summary>
    private bool TableOption()
    {
        Token value = _reader.Peek(_reader.Is("=", 1) ? 2 : 1);
        if (_reader.Is("ENGINE"))
        {
            NamesOtherEngine = !value.Text.Equals("InnoDB", StringComparison.OrdinalIgnoreCase);
        }

        _details = _details.Then((_reader.Next.Text.ToUpperInvariant(), value.Text.ToUpperInvariant()) switch
        {
            ("COMMENT", _) => new TableDetails(Comment: $"COMMENT={Quoted.Text(value.Text)}"),
            ("ROW_FORMAT", ("DEFAULT" or "DYNAMIC" or "COMPACT" or "REDUNDANT" or "COMPRESSED") and var format) =>
                new TableDetails(RowFormat: $"ROW_FORMAT={format}"),
            ("AUTO_INCREMENT", var next) when value.Kind is TokenKind.Number =>
                new TableDetails(Counter: $"AUTO_INCREMENT={next}"),
            _ => default,
        });
        return IgnoredOption();
    }

    private bool IgnoredOption()
    {
        if (_reader.Take("START", "TRANSACTION") || Versioning("WITH"))
        {
            return true;
        }

        if (_reader.Take("TTL", "="))
        {
            _ = ExpressionText.ReadTerm(_reader);
            _reader.Expect("+", "INTERVAL");
            _ = (_reader.Any(), _reader.Name("a unit"));
            return true;
        }

        if (!IsOption())
        {
            return false;
        }

        _ = _reader.Take("DEFAULT");
        _ = _reader.Any();
        _ = _reader.TakeOneOf("DIRECTORY", "POLICY", "ONLY");
        _ = _reader.Take("=");
        _ = _reader.SkipEnclosed()
            || (_reader.Next.Kind is TokenKind.Word or TokenKind.Name or TokenKind.Text or TokenKind.Number
                ? _reader.Any().At > 0
                : throw _reader.Expected("a value"));
        _ = _reader.Take("STORAGE", "DISK") || _reader.Take("STORAGE", "MEMORY");
        return true;
    }

    /// <summary>Whether an option follows: one that is known, or any other with an equals sign, which engines may have.
    /// </summary>
    private bool IsOption()
    {
        int ahead = _reader.Is("DEFAULT") ? 1 : 0;
        Token token = _reader.Peek(ahead);
        return token.Kind is TokenKind.Word or TokenKind.Name
            && ((token.Kind is TokenKind.Word && Ignored.Contains(token.Text))
                || _reader.Is("=", ahead + 1)
                || (_reader.Is("DIRECTORY", ahead + 1) && (_reader.Is("DATA", ahead) || _reader.Is("INDEX", ahead)))
                || (_reader.Is("PLACEMENT", ahead) && _reader.Is("POLICY", ahead + 1))
                || (_reader.Is("READ", ahead) && _reader.Is("ONLY", ahead + 1)));
    }
}
