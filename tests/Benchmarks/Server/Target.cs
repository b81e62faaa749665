using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Benchmarks.Core;
using Benchmarks.Etcd;

namespace Benchmarks.Server;

/// <summary>One server or cluster under load, with the connections of its clients.</summary>
internal sealed class Target : IAsyncDisposable
{
    private readonly List<EtcdClient> _connections = [];
    private readonly Dictionary<string, long> _filled = new(StringComparer.Ordinal);

    private Target(ImmutableArray<EtcdProcess> members) => Members = members;

    /// <summary>The one that led at the start comes first.</summary>
    public ImmutableArray<EtcdProcess> Members { get; }

    /// <summary>The real etcd that AO_ETCD names, else the one on the PATH.</summary>
    public static async Task<Target> RealAsync(int members = 1) => new(await EtcdProcess.StartAsync(
        [Environment.GetEnvironmentVariable("AO_ETCD") ?? "etcd"], Folders(members)).ConfigureAwait(false));

    /// <summary>Ours.</summary>
    public static async Task<Target> OursAsync(int members = 1) => new(await EtcdProcess.StartAsync(
        [Path.Combine(AppContext.BaseDirectory, "ao"), "etcd"], Folders(members)).ConfigureAwait(false));

    /// <summary>A client with a connection of its own. The members have them in turn.</summary>
    public EtcdClient Connection(int number)
    {
        lock (_connections)
        {
            while (_connections.Count <= number)
            {
                _connections.Add(new EtcdClient(new EtcdClientOptions
                {
                    Endpoints = { Members[_connections.Count % Members.Length].Endpoint },
                    CallDeadline = TimeSpan.FromSeconds(60),
                }));
            }

            return _connections[number];
        }
    }

    /// <summary>Writes keys below a prefix, once.</summary>
    /// <returns>The store's revision before them.</returns>
    public async Task<long> FillAsync(string prefix, int keys, int valueBytes, int seed)
    {
        if (_filled.TryGetValue(prefix, out long before))
        {
            return before;
        }

        EtcdClient client = Connection(0);
        before = (await client.Kv.RangeAsync(new RangeRequest { Key = Store.Key(prefix, 0) }).ConfigureAwait(false))
            .Header.Revision;
        await Store.FillAsync(client, prefix, keys, valueBytes, seed).ConfigureAwait(false);
        return _filled[prefix] = before;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (EtcdClient client in _connections)
        {
            await client.DisposeAsync().ConfigureAwait(false);
        }

        foreach (EtcdProcess member in Members)
        {
            member.Dispose();
        }
    }

    // A real disk: both have to wait for it.
    private static ImmutableArray<DirectoryInfo> Folders(int count) =>
    [
        .. Enumerable.Range(0, count).Select(_ =>
            Directory.CreateDirectory(Path.Combine(AppContext.BaseDirectory, $"data-{Path.GetRandomFileName()}"))),
    ];
}
