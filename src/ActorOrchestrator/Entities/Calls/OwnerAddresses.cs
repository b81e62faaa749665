using System.Collections.Concurrent;
using System.Globalization;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>Remembers where the owners of partitions take direct calls. A wrong address costs only time, so it watches
/// nothing, and reads again when a caller lacks one. Thread-safe.</summary>
/// <param name="onRead">Gets all addresses that are in use.</param>
internal sealed class OwnerAddresses(OrchestratorSetting setting, Action<HashSet<string>> onRead)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, Owners> _kinds = new(StringComparer.Ordinal);
    private readonly JobKeys _jobs = new(setting.Reserved.Root);

    /// <returns>Null if the partition has no owner that takes direct calls, or if that is not known yet.</returns>
    public string? Find(string kind, long hash)
    {
        string?[] addresses = _kinds.GetOrAdd(kind, static _ => new Owners()).Addresses;
        string? address = addresses is [] ? null : addresses[EntityHash.PartitionOf(hash, addresses.Length)];
        if (address is null)
        {
            Refresh(kind);
        }

        return address;
    }

    /// <summary>Reads the owners in the background, unless that was done a moment ago.</summary>
    public void Refresh(string kind)
    {
        Owners owners = _kinds[kind];
        if (owners.TryBeginRead(setting.Now))
        {
            _ = ReadAsync(kind, owners);
        }
    }

    private async Task ReadAsync(string kind, Owners owners)
    {
        var request = new TxnRequest
        {
            Success =
            {
                Op.Get(setting.Entities.Keys.EntityLayout(kind)),
                Op.Get(KeyRange.Prefix($"{_jobs.ClaimsPrefix}{kind}/")),
                Op.Get(_jobs.OffersPrefix.Range),
            },
        };
        try
        {
            TxnResponse read = await new EtcdCommitStore(setting.Etcd).TxnAsync(request).ConfigureAwait(false);
            owners.Addresses = AddressesIn([.. read.Responses.Select(response => response.ResponseRange)]);
            onRead(
                [with(StringComparer.Ordinal), .. _kinds.Values.SelectMany(known => known.Addresses).OfType<string>()]);
        }
        catch (Exception failure) when (failure is EtcdException or ObjectDisposedException)
        {
            // The calls are stored meanwhile, and so report the failure themselves.
        }
        finally
        {
            owners.EndRead(setting.Now + Pause);
        }
    }

    private string?[] AddressesIn(RangeResponse[] read)
    {
        string?[] addresses = new string?[EntityKeys.PartitionsOf(read[0].Kvs.FirstOrDefault()?.Value)];
        Dictionary<long, Offer> offers = _jobs.OffersIn(read[2]);
        foreach (KeyValue stored in read[1].Kvs)
        {
            string id = stored.Key.ToStringUtf8().Split('/')[^1];
            if (int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out int partition)
                && partition < addresses.Length
                && KeyState.Of(stored).Read(_jobs.Claims.Form) is Lookup<Claim>.Found claim)
            {
                addresses[partition] = offers.GetValueOrDefault(claim.Value.Session ?? stored.Lease)?.CallAddress;
            }
        }

        return addresses;
    }

    private sealed class Owners
    {
        private long _nextReadTicks = long.MinValue;

        /// <summary>By partition.</summary>
        public string?[] Addresses { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); } = [];

        public bool TryBeginRead(TimeSpan now)
        {
            long next = Volatile.Read(ref _nextReadTicks);
            return now.Ticks >= next && Interlocked.CompareExchange(ref _nextReadTicks, long.MaxValue, next) == next;
        }

        public void EndRead(TimeSpan next) => Volatile.Write(ref _nextReadTicks, next.Ticks);
    }
}
