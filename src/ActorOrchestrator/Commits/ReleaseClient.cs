using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Commits;

/// <summary>Keeps this release from writing to a store that it cannot read, and records it in one that it can.
/// Thread-safe.</summary>
internal sealed class ReleaseClient(IEtcdClient etcd, ReservedKeys reserved)
{
    public const string RefusedCode = "AO-TRE-2703";

    private static readonly CallOptions Idempotent = new() { Repeat = RepeatRule.Idempotent };

    private readonly EtcdKey _key = reserved.Release;
    private Task? _required;

    /// <summary>For writers that need no session. They ask the store until it has accepted this release once.</summary>
    /// <exception cref="JobException">AO-TRE-2703.</exception>
    public Task RequireAsync() =>
        _required is { IsFaulted: false, IsCanceled: false } known ? known : _required = CheckAsync();

    /// <summary>Records this release, unless a newer one has written to the store.</summary>
    /// <returns>Why this release must not use the store; null if it may.</returns>
    public async Task<string?> RecordAsync(CancellationToken stop)
    {
        // Each further round follows a write of another process, and those end when the newest release is recorded.
        while (true)
        {
            KeyValue? found = await ReadAsync(stop).ConfigureAwait(false);
            if (FindRefusal(found) is { } refusal)
            {
                return refusal;
            }

            if (found is not null && StoredRelease.Read(found.Value)!.Newest >= StoredRelease.Own.Newest)
            {
                return null;
            }

            var record = new TxnRequest
            {
                Compare = { TxnParts.IsAt(_key, found?.ModRevision ?? 0) },
                Success = { TxnParts.Put(_key, StoredRelease.Own.Write(), lease: 0) },
            };
            if ((await etcd.Kv.TxnAsync(record, Idempotent, stop).ConfigureAwait(false)).Succeeded)
            {
                return null;
            }
        }
    }

    private async Task CheckAsync()
    {
        if (FindRefusal(await ReadAsync(CancellationToken.None).ConfigureAwait(false)) is { } refusal)
        {
            throw new JobException(RefusedCode, refusal);
        }
    }

    private async Task<KeyValue?> ReadAsync(CancellationToken stop) =>
        (await etcd.Kv.RangeAsync(new() { Key = _key.Bytes }, default, stop).ConfigureAwait(false)).Kvs
            .FirstOrDefault();

    private string? FindRefusal(KeyValue? found)
    {
        if (found is null)
        {
            return null;
        }

        if (StoredRelease.Read(found.Value) is not { } stored)
        {
            return $"The key {_key} does not say which release can read this store. Start the newest release that has "
                + "used the store, and delete the key if that one is refused too.";
        }

        Version own = StoredRelease.Own.Newest;
        return stored.OldestReader > own
            ? $"ActorOrchestrator {stored.Newest} has written to this store, and this program uses {own}. Start a "
                + $"program that uses {stored.OldestReader} or later."
            : null;
    }
}
