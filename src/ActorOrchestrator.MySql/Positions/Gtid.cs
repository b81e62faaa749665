namespace ActorOrchestrator.MySql.Positions;

/// <summary>The global id of a transaction: a <see cref="MySqlGtid"/> or a <see cref="MariaDbGtid"/>.</summary>
public abstract record Gtid
{
    private protected Gtid()
    {
    }
}

/// <summary>A GTID of MySQL.</summary>
/// <param name="Source">The <c>server_uuid</c> of the server that first committed the transaction.</param>
/// <param name="Tag">The tag in lower case; empty if there is none.</param>
/// <param name="Number">Counts from 1 for each source and tag.</param>
internal sealed record MySqlGtid(Guid Source, string Tag, long Number) : Gtid
{
    /// <summary>Returns <c>uuid:number</c> or <c>uuid:tag:number</c>.</summary>
    public override string ToString() => Tag.Length == 0 ? $"{Source}:{Number}" : $"{Source}:{Tag}:{Number}";
}

/// <summary>A GTID of MariaDB.</summary>
/// <param name="Domain">The replication domain.</param>
/// <param name="ServerId">The server that first committed the transaction.</param>
/// <param name="Sequence">Counts within the domain.</param>
internal sealed record MariaDbGtid(uint Domain, uint ServerId, ulong Sequence) : Gtid
{
    /// <summary>Returns <c>domain-server-sequence</c>.</summary>
    public override string ToString() => $"{Domain}-{ServerId}-{Sequence}";
}
