using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Records this release in the store, unless a newer one has written to it.</summary>
internal static class ReleaseClient
{
    /// <returns>Why this release must not use the store; null if it may.</returns>
    public static async Task<string?> RecordAsync(OrchestratorSetting setting, CancellationToken stop)
    {
        EtcdKey key = setting.Reserved.Release;
        StoredRelease own = StoredRelease.Own;
        RangeResponse read =
            await setting.Etcd.Kv.RangeAsync(new RangeRequest { Key = key.Bytes }, default, stop).ConfigureAwait(false);

        // Each further round follows a write of another process, and those end when the newest release is recorded.
        while (true)
        {
            KeyValue? found = read.Kvs.FirstOrDefault();
            if (found is not null)
            {
                if (StoredRelease.Read(found.Value) is not { } stored)
                {
                    return $"The key {key} does not say which release can read this store. Start the newest release "
                        + "that has used the store, and delete the key if that one is refused too.";
                }

                if (stored.OldestReader > own.Newest)
                {
                    return $"ActorOrchestrator {stored.Newest} has written to this store, and this program uses "
                        + $"{own.Newest}. Start a program that uses {stored.OldestReader} or later.";
                }

                if (stored.Newest >= own.Newest)
                {
                    return null;
                }
            }

            var record = new TxnRequest
            {
                Compare = { TxnParts.IsAt(key, found?.ModRevision ?? 0) },
                Success = { TxnParts.Put(key, own.Write(), lease: 0) },
                Failure = { TxnParts.Read(key, withValue: true) },
            };
            TxnResponse answer = await setting.Etcd.Kv
                .TxnAsync(record, new CallOptions { Repeat = RepeatRule.Idempotent }, stop).ConfigureAwait(false);
            if (answer.Succeeded)
            {
                return null;
            }

            read = answer.Responses[0].ResponseRange;
        }
    }
}
