namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>Refuses in one line.</summary>
internal static class Refusal
{
    /// <exception cref="RefusedException">The request is refused.</exception>
    public static void If(bool isRefused, EtcdError error)
    {
        if (isRefused)
        {
            throw new RefusedException(error);
        }
    }
}
