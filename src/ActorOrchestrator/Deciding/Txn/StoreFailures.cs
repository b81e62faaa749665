using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Running.Protocols;

namespace ActorOrchestrator.Deciding.Txn;

/// <summary>Puts what the client throws into one class. Pure.</summary>
internal static class StoreFailures
{
    /// <summary>The lease that a request names is gone.</summary>
    public const string LeaseGone = "AO-ETC-0530";

    /// <summary>The revision that a request names is compacted.</summary>
    public const string Compacted = "AO-ETC-0520";

    /// <summary>The user has no right to a key.</summary>
    public const string Forbidden = "AO-ETC-0571";

    /// <summary>Whether etcd refuses who asks, and not what is asked: the password was changed, a right or a token is
    /// missing.</summary>
    public static bool IsDenial(string code) =>
        code is "AO-ETC-0566" or "AO-ETC-0570" or Forbidden or "AO-ETC-0575" or "AO-ETC-0576";

    public static StoreFailure Of(Exception failure) => failure switch
    {
        EtcdException etcd => new StoreFailure(etcd.Class, etcd.Code, etcd.Message),

        // Whoever is stopped does not know what has become of its request.
        OperationCanceledException or ObjectDisposedException =>
            new StoreFailure(ErrorClass.Ambiguous, "AO-TXN-3001", "the client was stopped before etcd answered"),
        _ => new StoreFailure(ErrorClass.Permanent, "AO-TXN-3006", $"{failure.GetType().Name}: {failure.Message}"),
    };
}
