namespace ActorOrchestrator.Etcd.Leasing;

/// <summary>What the parts that use leases say themselves, in etcd's words.</summary>
internal static class LeaseErrors
{
    /// <summary>The lease is gone, and the server said so in an answer that is no error.</summary>
    public static EtcdException Gone(long leaseId, string method) => Make(
        EtcdErrorTexts.LeaseNotFound, method, SendState.Answered, $"Lease {leaseId:x} does not exist or has expired.");

    /// <summary>The candidate or lock is none (any more).</summary>
    public static EtcdException NotLeader(string why, Exception? cause = null) =>
        Make(EtcdErrorTexts.ElectionNotLeader, "", SendState.Answered, why, cause);

    public static EtcdException TooManySessions() => Make(
        EtcdErrorTexts.TooManyCalls,
        "",
        SendState.NotSent,
        $"A client can have at most {Limits.Sessions} sessions; close some, or share one session among keys with the "
            + "same lifetime.");

    public static bool IsLeaseGone(this EtcdException failure) => failure.Is(EtcdErrorTexts.LeaseNotFound);

    /// <summary>Whether asking again can help, when asking twice does no harm.</summary>
    public static bool IsPassing(this EtcdException failure) =>
        failure.Class is ErrorClass.Transient or ErrorClass.Ambiguous;

    private static EtcdException Make(
        EtcdError error, string method, SendState sent, string message, Exception? cause = null) =>
        new(error.Code, error.Status, error.Text, error.Class, sent, $"{error.Code} {message}", cause)
        {
            Method = method,
        };
}
