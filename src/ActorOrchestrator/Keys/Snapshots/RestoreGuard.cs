namespace ActorOrchestrator.Keys.Snapshots;

/// <summary>The keys by which work that changes other systems is held after a restore.</summary>
/// <param name="Key">Of the <see cref="RestoreMark"/>, below the prefix of the reactors that obey it.</param>
/// <param name="Workloads">A restored store without keys here has nothing to hold.</param>
internal sealed record RestoreGuard(EtcdKey Key, KeyPrefix Workloads)
{
    public const string Code = "AO-ORC-0111";

    public const string Reason = "held because etcd was restored from a backup; run `ao store release`";

    public bool IsHeld(Snapshot snapshot) => MarkIn(snapshot) is { IsHeld: true };

    /// <inheritdoc cref="RestoreMark.EpochOffset"/>
    public long EpochOffset(Snapshot snapshot) => MarkIn(snapshot)?.EpochOffset ?? 0;

    private RestoreMark? MarkIn(Snapshot snapshot) =>
        snapshot.Find(Key) is { } found ? RestoreMark.Read(found.Value) : null;
}
