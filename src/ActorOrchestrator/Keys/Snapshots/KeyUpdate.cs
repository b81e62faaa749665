namespace ActorOrchestrator;

/// <summary>A key of a family, as a watch finds it.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Value"><see cref="Lookup{T}.Absent"/> if it was deleted.</param>
/// <example><code>if (update.Value.TryGet(out Order? order)) { cache[update.Id] = order; }</code></example>
public sealed record KeyUpdate<TId, T>(TId Id, Lookup<T> Value);
