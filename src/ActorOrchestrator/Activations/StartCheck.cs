using ActorOrchestrator.Context;

namespace ActorOrchestrator.Activations;

/// <summary>A check of a kind that needs more than its options.</summary>
/// <param name="FindFaultAsync">Gets a setting with the actor system. Returns why the host must not start.</param>
internal sealed record StartCheck(string Kind, Func<OrchestratorSetting, Task<string?>> FindFaultAsync);
