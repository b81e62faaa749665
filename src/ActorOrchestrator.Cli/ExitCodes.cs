namespace ActorOrchestrator.Cli;

/// <summary>What ao ends with. Scripts rely on it: a number never changes its meaning.</summary>
internal static class ExitCodes
{
    /// <summary>Done.</summary>
    public const int Done = 0;

    /// <summary>Refused or failed; the error has a code.</summary>
    public const int Failed = 1;

    /// <summary>An argument, file or value is not usable, or a confirmation is missing.</summary>
    public const int Usage = 2;

    /// <summary>Nobody was reached: no endpoint answered, or there is no leader.</summary>
    public const int Unreachable = 3;

    /// <summary>The server's version is not understood.</summary>
    public const int UnknownVersion = 4;

    /// <summary>Answered, but not healthy.</summary>
    public const int Unhealthy = 5;

    /// <summary>What was waited for goes on, and the time is over.</summary>
    public const int StillGoing = 6;

    /// <summary>Source and target differ.</summary>
    public const int Differs = 7;

    /// <summary>Nothing is known to differ, but not all was compared.</summary>
    public const int Incomplete = 8;

    /// <summary>Ctrl+C.</summary>
    public const int Interrupted = 130;

    /// <summary>What a failed call to etcd ends with.</summary>
    public static int Of(EtcdException failure) => failure switch
    {
        _ when failure.Is(EtcdErrorTexts.NotReached) => Unreachable,
        _ when failure.Is(EtcdErrorTexts.AnswerLost) => Unreachable,
        _ when failure.Is(EtcdErrorTexts.NoLeader) => Unreachable,
        _ when failure.Is(EtcdErrorTexts.Unimplemented) => UnknownVersion,
        _ => Failed,
    };
}
