namespace ActorOrchestrator.Etcd;

/// <summary>Tells failures apart by their entry in <see cref="EtcdErrorTexts"/>.</summary>
internal static class EtcdFailures
{
    /// <summary>Whether the call failed with this error, or with another text of the same meaning.</summary>
    public static bool Is(this EtcdException failure, EtcdError error) =>
        string.Equals(failure.Code, error.Code, StringComparison.Ordinal);
}
