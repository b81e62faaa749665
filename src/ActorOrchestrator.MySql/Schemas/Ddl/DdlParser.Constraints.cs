namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <content>Constraints that are no index: what a source has taken satisfies them, and they are not migrated.</content>
internal sealed partial class DdlParser
{
    private bool IsConstraint() => _reader.Is("FOREIGN") || _reader.Is("CHECK")
        || (_reader.Is("PERIOD") && _reader.Is("FOR", 1));

    private TablePart SkipConstraint()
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
            _ = _reader.Is("(") ? "" : _reader.Name("the name of an index");
            _ = _reader.Enclosed(Column);
            SkipReference();
        }

        return default;
    }

    /// <summary>Reads REFERENCES with all that may follow.</summary>
    private void SkipReference()
    {
        _reader.Expect("REFERENCES");
        _ = Table();
        _ = _reader.SkipEnclosed();
        while (_reader.Take("MATCH") || _reader.Take("ON", "DELETE") || _reader.Take("ON", "UPDATE"))
        {
            _ = _reader.Take("SET", "NULL") || _reader.Take("SET", "DEFAULT") || _reader.Take("NO", "ACTION")
                || _reader.TakeOneOf("CASCADE", "RESTRICT", "FULL", "PARTIAL", "SIMPLE") is not null
                    ? true
                    : throw _reader.Expected("a foreign key action");
        }
    }

    private void SkipEnforcement() => _ = _reader.Take("NOT", "ENFORCED") || _reader.Take("ENFORCED");
}
