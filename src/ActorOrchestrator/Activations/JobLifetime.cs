namespace ActorOrchestrator;

/// <summary>What it means when the method of a job returns.</summary>
public enum JobLifetime
{
    /// <summary>The job has finished, even if it had been asked to stop. To be continued later, the method throws an
    /// <see cref="OperationCanceledException"/> instead. The job is not moved for balance.</summary>
    Once,

    /// <summary>The job starts again: with backoff, unless it was asked to stop or its host is shutting down. Only
    /// <see cref="IJob{TValue}.Finish"/> finishes it.</summary>
    Continuous,
}
