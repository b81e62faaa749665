namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>A piece of a statement.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Text">Without quotes.</param>
/// <param name="At">The number of its first character; the first of all is 1.</param>
internal readonly record struct Token(TokenKind Kind, string Text, int At);

/// <summary>What a piece of a statement is.</summary>
internal enum TokenKind
{
    /// <summary>Nothing is left.</summary>
    End,

    /// <summary>A keyword, or a name without quotes.</summary>
    Word,

    /// <summary>A name in back quotes.</summary>
    Name,

    /// <summary>A text in quotes.</summary>
    Text,

    /// <summary>A number without a sign.</summary>
    Number,

    /// <summary>Anything else.</summary>
    Symbol,
}
