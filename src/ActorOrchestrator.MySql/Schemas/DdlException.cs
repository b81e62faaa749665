namespace ActorOrchestrator.MySql.Schemas;

/// <summary>A statement that cannot be read, or cannot be applied to its table.</summary>
/// <param name="code">AO-DDL-5203 for what is not supported, AO-DDL-5204 for what is no SQL, and others.</param>
/// <param name="message">What is wrong, and where.</param>
internal sealed class DdlException(string code, string message) : Exception($"{code}  {message}")
{
    public string Code => code;

    /// <summary>Without the code.</summary>
    public string Reason => message;

    /// <summary>Whether the statement changes only rows, which the binlog does not have.</summary>
    public bool ChangesUnloggedRows { get; init; }
}
