namespace ActorOrchestrator.Keys.Json;

/// <summary>A command uses a member that only another version of the program knows.</summary>
internal sealed class UnknownMemberException(string message) : FormatException(message);
