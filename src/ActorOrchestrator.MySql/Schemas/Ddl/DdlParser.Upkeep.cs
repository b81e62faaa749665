namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <content>What a server does with its files and partitions.</content>
internal sealed partial class DdlParser
{
    /// <summary>Reads a specification of ALTER TABLE that changes neither the schema nor a row, if one follows.
    /// </summary>
    private bool Upkeep()
    {
        if (_reader.Take("ORDER", "BY"))
        {
            do
            {
                _ = Column();
                _ = _reader.TakeOneOf("ASC", "DESC");
            }
            while (IsMoreOrder() && _reader.Take(","));
            return true;
        }

        if ((_reader.Is("EXCHANGE") && _reader.Is("PARTITION", 1)) || (_reader.Is("IMPORT") && ddl.Session is not null))
        {
            throw Unlogged($"{_reader.Next.Text} {_reader.Peek(1).Text}".ToUpperInvariant());
        }

        if (_reader.Is("PARTITION") || (_reader.Is("PARTITION", 1) && !_reader.Is("BY", 2)))
        {
            // They have commas of their own, and are the last thing of a statement.
            _reader.SkipRest();
            return true;
        }

        return _reader.Take("FORCE") || _reader.Take("REMOVE", "TTL")
            || _reader.Take("ENABLE", "KEYS") || _reader.Take("DISABLE", "KEYS")
            || _reader.Take("DISCARD", "TABLESPACE") || _reader.Take("IMPORT", "TABLESPACE")
            || _reader.Take("WITH", "VALIDATION") || _reader.Take("WITHOUT", "VALIDATION")
            || _reader.TakeOneOf("SECONDARY_LOAD", "SECONDARY_UNLOAD") is not null
            || (_reader.Take("SET", "TIFLASH", "REPLICA") && _reader.Number() >= 0);
    }

    /// <summary>Whether another column follows behind a comma, and no specification.</summary>
    private bool IsMoreOrder() => _reader.Is(",") && (_reader.Peek(2).Kind is TokenKind.End || _reader.Is(",", 2)
        || _reader.Is(";", 2) || _reader.Is("ASC", 2) || _reader.Is("DESC", 2));

    /// <summary>MariaDB: how long the statement has waited for others.</summary>
    private void SkipWaiting()
    {
        if (!_reader.Take("NOWAIT") && _reader.Take("WAIT"))
        {
            _ = _reader.Number();
        }
    }

    /// <summary>Rows go, and no event says which.</summary>
    public static DdlException Unlogged(string what) => new(
        "AO-DDL-5203",
        $"{what} changes rows without logging them, and cannot be repeated here.")
    {
        ChangesUnloggedRows = true,
    };
}
