using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Runtime;

/// <summary>A request to etcd has failed.</summary>
/// <param name="Class">What can be done about it.</param>
/// <param name="Code">Of the client, such as AO-ETC-0530.</param>
/// <param name="Text">For people.</param>
internal sealed record StoreFailure(ErrorClass Class, string Code, string Text)
{
    /// <summary>Whether etcd refuses the caller rather than the request: the password was changed, or a permission or
    /// a token is missing.</summary>
    public bool IsDenial => Is(EtcdErrorTexts.PermissionDenied) || Is(EtcdErrorTexts.AuthenticationFailed)
        || Is(EtcdErrorTexts.UserNameEmpty) || Is(EtcdErrorTexts.InvalidAuthToken)
        || Is(EtcdErrorTexts.AuthRevisionOld);

    /// <summary>Classifies what the client throws.</summary>
    public static StoreFailure Of(Exception failure) => failure switch
    {
        EtcdException etcd => new(etcd.Class, etcd.Code, etcd.Message),
        OperationCanceledException or ObjectDisposedException =>
            new(ErrorClass.Ambiguous, "AO-TXN-3001", "the client was stopped before etcd answered"),
        _ => new(ErrorClass.Permanent, "AO-TXN-3006", $"{failure.GetType().Name}: {failure.Message}"),
    };

    public bool Is(EtcdError error) => Code.Equals(error.Code, StringComparison.Ordinal);
}
