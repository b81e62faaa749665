namespace ActorOrchestrator.Activations;

/// <summary>A job whose previous process has crashed, for an instance that can find the cause within itself.
/// Thread-safe.</summary>
internal interface ICrashSuspect
{
    /// <summary>The processes that have crashed in a row while they held the job.</summary>
    int Crashes { get; }

    /// <summary>Whether a crash would now be attributed to this job.</summary>
    bool IsTestedAlone { get; }

    /// <summary>Whether the last crash was attributed to this job.</summary>
    bool HasFailedTest { get; }

    /// <summary>The job has not caused the crashes so far, so the next one is an ordinary failover.</summary>
    void Clear();
}
