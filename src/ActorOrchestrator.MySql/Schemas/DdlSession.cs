namespace ActorOrchestrator.MySql.Schemas;

/// <summary>The settings under which a server executed a statement. They decide what its text means.</summary>
public sealed record DdlSession
{
    private const ulong MySqlTruncates = 1UL << 32;
    private const ulong MariaDbRounds = 1UL << 34;

    /// <summary>The kind of server; null, the default, if it is not known.</summary>
    public ServerFlavor? Flavor { get; init; }

    /// <summary>The release of the server; null, the default, if it is not known.</summary>
    public Version? Version { get; init; }

    /// <summary>Whether the statement's table has an engine that reads FOREIGN KEY and keeps nothing but the index,
    /// such as MyISAM. The default is false.</summary>
    public bool IgnoresForeignKeys { get; init; }

    /// <summary>The bits of <c>sql_mode</c>, as the binlog has them. The default is 0: no mode.</summary>
    public ulong SqlMode { get; init; }

    /// <summary><c>collation_server</c>, such as <c>latin1_swedish_ci</c>: that of a new database that names none.
    /// Empty, the default, if it is not known.</summary>
    public string ServerCollation { get => field ?? ""; init; }

    /// <summary>The collation of <c>utf8mb4</c> where a statement names none; it differs between servers. Empty, the
    /// default, if it is not known.</summary>
    public string Utf8Collation { get => field ?? ""; init; }

    /// <summary><c>time_zone</c>, such as <c>+08:00</c>. Empty, the default, if the statement did not use it.</summary>
    public string TimeZone { get => field ?? ""; init; }

    /// <summary>Where <see cref="TimeZone"/> is only the offset that the server's zone had at the statement: since when
    /// it has surely had it, in seconds since 1970 UTC. 0, the default, if it never had another one.</summary>
    public long OffsetSince { get; init; }

    /// <summary>Until when it will surely have that offset; 0, the default, if no change is known.</summary>
    public long OffsetUntil { get; init; }

    /// <summary>Whether <c>explicit_defaults_for_timestamp</c> was off: a TIMESTAMP column is then NOT NULL and has a
    /// default unless it says otherwise. The default is false.</summary>
    public bool ImplicitTimestamps { get; init; }

    /// <summary>What CURRENT_TIMESTAMP was, in microseconds since 1970 UTC; 0, the default, if it is not known.
    /// </summary>
    public long UnixMicroseconds { get; init; }

    /// <summary>Whether REFERENCES beside a column makes a foreign key. Earlier releases read it, and ignore it.
    /// </summary>
    internal bool HasInlineKeys => Version >= (Flavor is ServerFlavor.MariaDb ? new Version(10, 5) : new Version(9, 0));

    /// <summary>Whether the name behind FOREIGN KEY is that of the constraint too, and not only of its index.</summary>
    internal bool NamesKeysByIndex =>
        Flavor is ServerFlavor.MariaDb || (Version is { Major: 8 } && Version < new Version(8, 0, 16));

    /// <summary>Whether <c>foreign_key_checks</c> was off.</summary>
    internal bool SkipsForeignKeyChecks { get; init; }

    /// <summary>Whether DESC in an index is read and ignored.</summary>
    internal bool IgnoresDescending =>
        Version is not null && Version < (Flavor is ServerFlavor.MariaDb ? new Version(10, 8) : new Version(8, 0));

    /// <summary>Whether a time loses digits by being cut, not rounded; null if that is not known.</summary>
    internal bool? TruncatesFractions => Flavor switch
    {
        ServerFlavor.MySql => (SqlMode & MySqlTruncates) is not 0,
        ServerFlavor.MariaDb => (SqlMode & MariaDbRounds) is 0,
        _ => null,
    };
}
