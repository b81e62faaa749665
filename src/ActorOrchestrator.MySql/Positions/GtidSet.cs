using System.Diagnostics.CodeAnalysis;

namespace ActorOrchestrator.MySql.Positions;

/// <summary>An immutable set of transactions. Equal sets have the same text, which the servers accept.</summary>
public abstract class GtidSet
{
    private protected GtidSet()
    {
    }

    /// <summary>The family of servers that the set belongs to.</summary>
    public abstract ServerFlavor Flavor { get; }

    /// <summary>Whether it has no transaction.</summary>
    public bool IsEmpty => RangeCount == 0;

    internal abstract int RangeCount { get; }

    /// <summary>Each <see cref="OriginOf"/> of its transactions, once.</summary>
    internal abstract IEnumerable<uint> Origins { get; }

    /// <summary>The set before a server's first transaction.</summary>
    public static GtidSet Empty(ServerFlavor flavor) => Parse(flavor, "");

    /// <summary>Reads MySQL's <c>gtid_executed</c> or MariaDB's <c>gtid_binlog_pos</c>.</summary>
    /// <exception cref="FormatException">The text is not a set of this flavor.</exception>
    public static GtidSet Parse(ServerFlavor flavor, string text) => TryParse(flavor, text, out GtidSet? set)
        ? set
        : throw new FormatException($"'{text}' is not a GTID set of " + (flavor == ServerFlavor.MySql
            ? "MySQL. Example: 3e11fa47-71ca-11e1-9e33-c80aa9429562:1-5"
            : "MariaDB. Example: 0-1-5"));

    /// <summary>Like <see cref="Parse"/>, but returns false for an invalid text.</summary>
    public static bool TryParse(ServerFlavor flavor, string? text, [NotNullWhen(true)] out GtidSet? set)
    {
        string[]? parts = text?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        set = parts is null ? null : flavor == ServerFlavor.MySql ? MySqlGtidSet.Of(parts) : MariaDbGtidSet.Of(parts);
        return set is not null;
    }

    /// <summary>Returns the set after one more transaction. On MariaDB it becomes the last of its domain.</summary>
    /// <exception cref="ArgumentException">The GTID is invalid, or of the other flavor.</exception>
    public abstract GtidSet Add(Gtid gtid);

    /// <summary>Whether the set has the transaction. On MariaDB, sequence numbers of a domain are compared.</summary>
    public abstract bool Contains(Gtid gtid);

    /// <summary>Whether the set has all transactions of another one of the same flavor.</summary>
    public abstract bool Contains(GtidSet other);

    /// <summary>Returns the set in the server's notation, on one line.</summary>
    public abstract override string ToString();

    /// <summary>What a GTID counts within: MariaDB's domain, or a hash of MySQL's source and tag.</summary>
    internal static uint OriginOf(Gtid gtid) =>
        gtid is MySqlGtid one ? MySqlGtidSet.OriginOf(one.Source, one.Tag) : ((MariaDbGtid)gtid).Domain;

    internal GtidSet Only(uint origin) => Only(other => other == origin);

    internal abstract GtidSet Only(Func<uint, bool> keepsOrigin);

    /// <summary>On MariaDB, the other set's domains replace its own.</summary>
    internal abstract GtidSet Union(GtidSet other);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => obj is GtidSet other && Flavor == other.Flavor
        && string.Equals(ToString(), other.ToString(), StringComparison.Ordinal);

    /// <inheritdoc/>
    public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(ToString());
}
