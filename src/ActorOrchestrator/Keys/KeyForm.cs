namespace ActorOrchestrator.Keys;

/// <summary>What the keys of one kind have in common.</summary>
/// <param name="Template">For messages and metrics.</param>
/// <param name="Codec">Reads and writes their values.</param>
/// <param name="Scope">Who deletes them.</param>
internal sealed record KeyForm<T>(string Template, ICodec<T> Codec, KeyScope Scope);
