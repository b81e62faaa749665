namespace ActorOrchestrator.Runtime;

/// <summary>What is to follow the failure of a job's actor.</summary>
internal enum FailureResponse
{
    RestartWithBackoff,

    /// <summary>A message from outside was at fault, so there is no reason to wait.</summary>
    RestartAtOnce,

    /// <summary>The application's decider has ended the job.</summary>
    GiveUp,
}
