namespace ActorOrchestrator.MySql;

/// <summary>The log cannot be read. Programs decide by <see cref="Kind"/>; the message says what to do.</summary>
public sealed class BinlogException : Exception
{
    /// <summary>Creates the error of a kind.</summary>
    /// <param name="kind">What went wrong; it chooses the code.</param>
    /// <param name="detail">Sentences for people. Control characters are replaced.</param>
    /// <param name="innerException">The cause, if there is one.</param>
    public BinlogException(BinlogErrorKind kind, string detail, Exception? innerException = null)
        : base(null, innerException)
    {
        Kind = kind;
        Code = CodeOf(kind);
        Detail = string.Concat(detail.Take(Limits.MessageCharsMax).Select(one => char.IsControl(one) ? ' ' : one));
    }

    /// <summary>What went wrong.</summary>
    public BinlogErrorKind Kind { get; }

    /// <summary>Set if the binlog continues under a new base name: where, without a gap.</summary>
    internal Positions.BinlogPosition? ContinuesAt { get; init; }

    /// <summary>Whether the client has refused a server that it cannot verify. The message has the line to add.
    /// </summary>
    internal bool IsTlsRefusal { get; init; }

    /// <summary>The code under which the list of errors explains it.</summary>
    public string Code { get; }

    /// <summary>The message without the code.</summary>
    public string Detail { get; }

    /// <inheritdoc/>
    public override string Message => $"{Code}  {Detail}";

    /// <summary>The server's error number, such as 1236; 0 if the client found the error.</summary>
    public int ServerError { get; init; }

    /// <summary>Whether a new client that starts at the last checkpoint may succeed without any repair.</summary>
    public bool IsTransient => Kind is BinlogErrorKind.ConnectionLost or BinlogErrorKind.TransactionChanged;

    /// <summary>The server's own words; null if the client found the error.</summary>
    internal string? ServerText { get; init; }

    internal static BinlogException Corrupt(string what, Exception? cause = null) => new(
        BinlogErrorKind.Corrupt,
        $"The server sent invalid data: {what}. Check the address, and the log with mysqlbinlog.",
        cause);

    internal static BinlogException TooLarge(string what, long bytes, long bytesMax) =>
        new(BinlogErrorKind.TooLarge, $"{what} has at least {bytes} bytes; the limit is {bytesMax}.");

    private static string CodeOf(BinlogErrorKind kind) => kind switch
    {
        BinlogErrorKind.InvalidOptions => "AO-MYS-4500",
        BinlogErrorKind.ConnectionLost => "AO-MYS-4501",
        BinlogErrorKind.AccessDenied => "AO-MYS-4502",
        BinlogErrorKind.MissingPrivilege => "AO-MYS-4503",
        BinlogErrorKind.TlsFailed => "AO-MYS-4504",
        BinlogErrorKind.LoginUnsupported => "AO-MYS-4505",
        BinlogErrorKind.BinlogOff => "AO-MYS-4506",
        BinlogErrorKind.NotRowFormat => "AO-MYS-4507",
        BinlogErrorKind.LogPurged => "AO-MYS-4508",
        BinlogErrorKind.InvalidStart => "AO-MYS-4509",
        BinlogErrorKind.ServerIdTaken => "AO-MYS-4510",
        BinlogErrorKind.StatementLogged => "AO-MYS-4511",
        BinlogErrorKind.Corrupt => "AO-MYS-4512",
        BinlogErrorKind.TooLarge => "AO-MYS-4513",
        BinlogErrorKind.Unsupported => "AO-MYS-4514",
        BinlogErrorKind.SchemaMismatch => "AO-MYS-4515",
        BinlogErrorKind.MetadataMissing => "AO-MYS-4516",
        BinlogErrorKind.InvalidText => "AO-MYS-4517",
        BinlogErrorKind.ServerChanged => "AO-MYS-4518",
        BinlogErrorKind.TransactionChanged => "AO-MYS-4519",
        BinlogErrorKind.ServerError => "AO-MYS-4520",
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };
}
