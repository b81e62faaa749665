namespace ActorOrchestrator.Testing.Clusters;

/// <summary>Why an orchestrator has asked its process to end.</summary>
/// <param name="Code">Such as AO-TRE-2703.</param>
/// <param name="Reason">A human-readable explanation.</param>
/// <param name="ExitCode">What the process would end with.</param>
public sealed record MemberFailure(string Code, string Reason, int ExitCode);
