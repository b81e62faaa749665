using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.Scheduling;

/// <summary>Keeps every stored password encrypted with the first key of the cluster secret. It finds work after the
/// secret was replaced, and in data that was stored without a key.</summary>
/// <remarks>A runner whose configuration is rewritten stops gracefully, and starts again at its checkpoint.</remarks>
internal sealed class EncryptionComponent : IComponent
{
    private const int KeysPerTick = 32;

    // One secret for each key that is in use, so that a tick without changes reads no configuration.
    private ImmutableArray<Secret> _samples;

    public string Name => "enc";

    /// <summary>All passwords and private keys that a cluster has stored.</summary>
    public static IEnumerable<Secret> SecretsOf(DmKeys keys, Snapshot snapshot) =>
        Entries(keys, snapshot).SelectMany(entry => entry.Secrets);

    public Ruling? Rule(MigrationCommand command, MasterTick tick) => null;

    public ComponentPlan Reconcile(MasterTick tick)
    {
        DmKeys keys = tick.Keys;
        ChangeSet changes = tick.Snapshot.Changes;
        if (_samples.IsDefault || changes.Touches(keys.Sources) || changes.Touches(keys.Tasks)
            || changes.Touches(keys.Subtasks) || changes.Touches(keys.Operations))
        {
            _samples = [.. SecretsOf(keys, tick.Snapshot).DistinctBy(secret => secret.KeyId, StringComparer.Ordinal)];
        }

        if (_samples.IsEmpty || tick.Options.SecretKey is not { Obstacle: null } key
            || !_samples.Any(secret => IsOutdated(secret, key)))
        {
            return ComponentPlan.Nothing;
        }

        // A configuration can be large, so each has a transaction of its own.
        IEnumerable<Entry> outdated = Entries(keys, tick.Snapshot)
            .Where(entry => entry.Secrets.Any(secret => IsOutdated(secret, key))).Take(KeysPerTick);
        return new ComponentPlan([.. outdated.Select((entry, at) => entry.Encrypt(tick.Group($"{at}"), key))]);
    }

    private static bool IsOutdated(Secret secret, SecretKey key) => secret.KeyId is null
        || (!secret.KeyId.Equals(key.Id, StringComparison.Ordinal) && key.Decrypt(secret) is not null);

    private static IEnumerable<Entry> Entries(DmKeys keys, Snapshot snapshot) =>
    [
        .. EntriesOf(snapshot, keys.Sources, source => [source.From.Server], StoredSecrets.Encrypted),
        .. EntriesOf(
            snapshot, keys.Tasks, task => [task.Config.TargetDatabase.Server],
            (task, key) => task with { Config = StoredSecrets.Encrypted(task.Config, key) }),
        .. EntriesOf(
            snapshot, keys.Subtasks, subtask => [subtask.From.Server, subtask.To.Server], StoredSecrets.Encrypted),
        .. EntriesOf(
            snapshot, keys.Operations, operation => [StoredSecrets.ServerOf(operation.Command)],
            (operation, key) => operation with { Command = StoredSecrets.Encrypted(operation.Command, key) }),
    ];

    // The patch encrypts the value that it finds, so it cannot undo a command of the same tick.
    private static IEnumerable<Entry> EntriesOf<TId, T>(
        Snapshot snapshot, KeyFamily<TId, T> family, Func<T, DatabaseServer?[]> serversOf,
        Func<T, SecretKey, T> encrypt)
        where TId : notnull, ISpanParsable<TId> =>
        snapshot.All(family).Select(stored => new Entry(
            [.. serversOf(stored.Value).SelectMany(StoredSecrets.SecretsOf)],
            (group, key) => group.Mutate(family, stored.Key, old =>
                old is Lookup<T>.Found found ? Patch.Set(encrypt(found.Value, key)) : Patch.Unchanged)));

    /// <summary>A stored value that may have secrets.</summary>
    private sealed record Entry(ImmutableArray<Secret> Secrets, Func<PatchGroup, SecretKey, PatchGroup> Encrypt);
}
