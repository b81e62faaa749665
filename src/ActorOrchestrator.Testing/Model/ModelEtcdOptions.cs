using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Testing.Model;

/// <summary>The options of a <see cref="ModelEtcd"/>. The defaults are etcd's own.</summary>
public sealed record ModelEtcdOptions
{
    /// <summary>The seed from which all ids and tokens are generated.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>How many voting members there are.</summary>
    /// <value>The default is 1; 1 to 7.</value>
    public int Members { get; init; } = 1;

    /// <summary>How long a message is on its way between client and member, in each direction.</summary>
    /// <value>The default is 1 millisecond; zero or more.</value>
    public TimeSpan Latency { get; init; } = TimeSpan.FromMilliseconds(1);

    /// <summary>How long members wait for a silent leader.</summary>
    /// <value>The default is 1 second; above zero.</value>
    public TimeSpan ElectionTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The minimum TTL of a lease; shorter ones are raised to it (F10).</summary>
    /// <value>Seconds. The default is 2.</value>
    public long MinLeaseTtl { get; init; } = 2;

    /// <summary>The maximum number of operations in each list of a transaction (F1).</summary>
    /// <value>The default is 128, inclusive.</value>
    public int MaxTxnOps { get; init; } = 128;

    /// <summary>The maximum size of an encoded proposal, in bytes (F3).</summary>
    /// <value>The default is 1,572,864, inclusive.</value>
    public int MaxRequestBytes { get; init; } = 1_572_864;

    /// <summary>Bytes of stored data at which writes are refused and the NOSPACE alarm is raised.</summary>
    /// <value>The default is 2 GiB; a negative value means no quota.</value>
    public long QuotaBytes { get; init; } = 2L << 30;

    /// <summary>The interval between progress notifications for idle watches that requested them (H9).</summary>
    /// <value>The default is 10 minutes; above zero.</value>
    public TimeSpan ProgressInterval { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>How a progress request is handled while a watch is behind.</summary>
    public UnsyncedProgress UnsyncedProgress { get; init; }

    /// <summary>The version that <c>Status</c> reports; clients adapt their behavior to it.</summary>
    /// <value>The default is 3.5.30. As in etcd, a learner refuses with FailedPrecondition instead of Unavailable from
    /// 3.6 on, and a range of keys only omits their leases from 3.7 on.</value>
    public string Version { get; init; } = "3.5.30";

    /// <summary>How long a connection attempt lasts when nobody answers.</summary>
    /// <value>The default is 2 seconds, as the client's own.</value>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>How long an open connection may be silent before it counts as dead.</summary>
    /// <value>The default is 15 seconds: the client's ping interval and the time it waits for the answer.</value>
    public TimeSpan DeadConnectionAfter { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>What goes wrong, and when.</summary>
    public FaultPlan Faults { get; init; } = FaultPlan.None;

    /// <summary>How many messages the history keeps; the oldest go first, and are counted.</summary>
    /// <value>The default is 1,000,000; zero keeps none.</value>
    public int HistoryMax { get; init; } = 1_000_000;

    internal void Check()
    {
        Require(Members is >= 1 and <= 7, nameof(Members), Members, "1 to 7");
        Require(Latency >= TimeSpan.Zero, nameof(Latency), Latency, "zero or more");
        Require(ElectionTimeout > TimeSpan.Zero, nameof(ElectionTimeout), ElectionTimeout, "above zero");
        Require(ProgressInterval > TimeSpan.Zero, nameof(ProgressInterval), ProgressInterval, "above zero");
        Require(HistoryMax >= 0, nameof(HistoryMax), HistoryMax, "zero or more");
        Require(Version.Length > 0, nameof(Version), Version, "not empty");
    }

    private static void Require(bool holds, string name, object value, string allowed)
    {
        if (!holds)
        {
            throw new ArgumentOutOfRangeException(nameof(value), value, $"{name} = {value}. Allowed: {allowed}.");
        }
    }
}
