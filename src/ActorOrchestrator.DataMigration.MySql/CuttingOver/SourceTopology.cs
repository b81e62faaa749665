using System.Globalization;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Finds all servers whose writes reach the sources of a task, and connects to them with the sources'
/// accounts. A replica is read-only all its life, so its own state proves nothing.</summary>
internal sealed class SourceTopology : IAsyncDisposable
{
    private const int MaxServers = 256;

    private readonly string _targetIdentity;
    private readonly List<ComparedServer> _opened = [];
    private readonly Dictionary<string, SourceServer> _servers = new(StringComparer.Ordinal);
    private readonly Dictionary<ComparedSource, SourceServer> _sources = [];
    private readonly HashSet<SourceServer> _visiting = [];
    private readonly HashSet<SourceServer> _visited = [];
    private readonly HashSet<string> _clusters = new(StringComparer.Ordinal);
    private readonly List<HashSet<SourceServer>> _clusterNodes = [];
    private readonly HashSet<SourceServer> _uncheckedReplicas = [];
    private readonly List<ReplicationLink> _links = [];
    private readonly List<string> _unknown = [];

    private SourceTopology(string targetIdentity) => _targetIdentity = targetIdentity;

    public IReadOnlyCollection<SourceServer> Servers => _servers.Values;

    /// <summary>The links into a server come before those out of it.</summary>
    public IReadOnlyList<ReplicationLink> Links => _links;

    /// <summary>Why there may be further writers, as sentences.</summary>
    public IReadOnlyList<string> Unknown => _unknown;

    /// <summary>See <see cref="PrimaryOf"/>.</summary>
    public IEnumerable<SourceServer> Primaries => _sources.Keys.Select(PrimaryOf).Distinct();

    /// <summary>The ids of the sources whose replication is stopped, or hidden from the account.</summary>
    public IEnumerable<string> UncheckedReplicas =>
        _sources.Where(source => _uncheckedReplicas.Contains(source.Value)).Select(source => source.Key.Config.Source);

    public static async Task<SourceTopology> OpenAsync(TaskServers servers, CancellationToken stop)
    {
        var topology =
            new SourceTopology(await SourceServer.IdentityOfAsync(servers.Target, stop).ConfigureAwait(false));
        try
        {
            foreach (ComparedSource source in servers.Sources)
            {
                topology._sources[source] =
                    await topology.AddAsync(source.Config.From.Server!, source.Server, stop).ConfigureAwait(false);
            }

            foreach (SourceServer source in topology._sources.Values)
            {
                await topology.FollowAsync(source, stop).ConfigureAwait(false);
            }

            return topology;
        }
        catch
        {
            await topology.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Where the applications of a source write: its last primary, as far as there is exactly one.</summary>
    public SourceServer PrimaryOf(ComparedSource source)
    {
        SourceServer server = _sources[source];
        while (_links.OfType<ReplicaLink>().Where(link => link.Follower == server).ToArray() is [{ From: { } primary }])
        {
            server = primary;
        }

        return server;
    }

    public bool MayBeReplica(SourceServer server) =>
        _uncheckedReplicas.Contains(server) || _links.OfType<ReplicaLink>().Any(link => link.Follower == server);

    public async ValueTask DisposeAsync()
    {
        foreach (ComparedServer server in _opened)
        {
            await server.DisposeAsync().ConfigureAwait(false);
        }
    }

    private static string Capitalized(string name) => char.ToUpperInvariant(name[0]) + name[1..];

    private async Task<SourceServer> AddAsync(DatabaseServer login, ComparedServer connection, CancellationToken stop)
    {
        string identity = await SourceServer.IdentityOfAsync(connection, stop).ConfigureAwait(false);
        _servers.TryAdd(identity, new SourceServer($"the {connection.Name}", login, connection, identity)
        {
            IsTarget = identity.Is(_targetIdentity),
        });
        return _servers[identity];
    }

    /// <summary>Visits a server whose binlog a task or a replica reads, so that it has to wait for its peers.</summary>
    private async Task FollowAsync(SourceServer server, CancellationToken stop)
    {
        await VisitAsync(server, stop).ConfigureAwait(false);
        ReplicationLink[] links =
        [
            .. from peer in _clusterNodes.Find(nodes => nodes.Contains(server)) ?? []
               let link = new GaleraLink(server, peer)
               where peer != server && !_links.Contains(link)
               select link,
        ];
        _links.AddRange(links);
    }

    private async Task VisitAsync(SourceServer server, CancellationToken stop)
    {
        if (!_visited.Add(server))
        {
            return;
        }

        _visiting.Add(server);
        await VisitPrimariesAsync(server, stop).ConfigureAwait(false);
        await VisitClusterAsync(server, stop).ConfigureAwait(false);
        _visiting.Remove(server);
    }

    private async Task VisitPrimariesAsync(SourceServer server, CancellationToken stop)
    {
        if (await server.ChannelsAsync(stop).ConfigureAwait(false) is not { } channels)
        {
            if (await MayBeReplicaAsync(server.Connection, stop).ConfigureAwait(false))
            {
                _uncheckedReplicas.Add(server);
                string privilege = server.Connection.Profile.IsMariaDb ? "SLAVE MONITOR" : "REPLICATION CLIENT";
                _unknown.Add($"{Capitalized(server.Name)} may be a replica. To find its primary, grant the account "
                    + $"{privilege} there.");
            }

            return;
        }

        foreach (ReplicaChannel channel in channels)
        {
            string replica = $"{Capitalized(server.Name)} is a replica of {channel.Host}:{channel.Port}";
            if (channel.Standstill is { } why)
            {
                _unknown.Add($"{replica}, but {why}. Start the replication, or reset it if the server was promoted.");
                _uncheckedReplicas.Add(server);

                // Whatever the operator has closed, the transactions in the relay log were acknowledged.
                if (channel.Received.File is not "")
                {
                    _links.Add(new ReplicaLink(server, From: null, channel.Name));
                }

                continue;
            }

            SourceServer? primary = await ConnectAsync(
                server, "primary", (channel.Host, channel.Port), replica,
                found => Task.FromResult(channel.IsFrom(found.Profile)), stop).ConfigureAwait(false);

            // Of two servers that replicate from each other, only the direction towards the source matters.
            if (primary is null || !_visiting.Contains(primary))
            {
                await (primary is null ? Task.CompletedTask : FollowAsync(primary, stop)).ConfigureAwait(false);
                _links.Add(new ReplicaLink(server, primary, channel.Name));
            }
        }
    }

    private async Task VisitClusterAsync(SourceServer server, CancellationToken stop)
    {
        List<string[]> group = await server.Connection
            .QueryAsync("SHOW GLOBAL VARIABLES LIKE 'group\\_replication\\_group\\_name'", stop).ConfigureAwait(false);
        if (group is [[_, not ""]])
        {
            _unknown.Add($"{Capitalized(server.Name)} belongs to a replication group, whose other members may write.");
        }

        GaleraStatus cluster = await GaleraStatus.ReadAsync(server.Connection, stop).ConfigureAwait(false);
        if (cluster.Size <= 1 || !_clusters.Add(cluster.Id))
        {
            return;
        }

        string node = $"{Capitalized(server.Name)} is a Galera node";
        int unknownBefore = _unknown.Count;
        HashSet<SourceServer> nodes = [server];
        _clusterNodes.Add(nodes);
        foreach (string address in cluster.Addresses)
        {
            if (GaleraStatus.Parse(address, server.Login.Port) is { } endpoint
                && await ConnectAsync(server, "Galera node", endpoint, $"{node} beside {address}", IsNodeAsync, stop)
                    .ConfigureAwait(false) is { } peer
                && nodes.Add(peer))
            {
                await VisitAsync(peer, stop).ConfigureAwait(false);
            }
        }

        if (nodes.Count < cluster.Addresses.Length && _unknown.Count == unknownBefore)
        {
            _unknown.Add($"{node}, and wsrep_incoming_addresses does not lead to all other nodes: "
                + $"{string.Join(", ", cluster.Addresses)}. Set wsrep_node_incoming_address on each.");
        }

        async Task<bool> IsNodeAsync(ComparedServer found) =>
            (await GaleraStatus.ReadAsync(found, stop).ConfigureAwait(false)).Id.Is(cluster.Id);
    }

    private static async Task<bool> MayBeReplicaAsync(ComparedServer server, CancellationToken stop) =>
        !server.Profile.IsMariaDb || !server.Profile.HasLog
        || (await Replication.GuessAsync(server.Profile, server.QueryAsync, stop).ConfigureAwait(false)).IsReplica;

    /// <summary>The address is the one that another server uses. From here it may lead elsewhere, or nowhere.</summary>
    /// <returns>Null if the expected server was not reached; <see cref="Unknown"/> then says why.</returns>
    private async Task<SourceServer?> ConnectAsync(
        SourceServer from, string role, (string Host, int Port) address, string relation,
        Func<ComparedServer, Task<bool>> isExpected, CancellationToken stop)
    {
        if (_opened.Count >= MaxServers)
        {
            _unknown.Add(string.Create(CultureInfo.InvariantCulture, $"{relation}, beyond {MaxServers} servers."));
            return null;
        }

        DatabaseServer login = from.Login with { Host = address.Host, Port = address.Port };
        string name = $"{role} {login.Address}";
        try
        {
            ComparedServer connection = await ComparedServer.OpenAsync(name, login, stop).ConfigureAwait(false);
            _opened.Add(connection);
            if (await isExpected(connection).ConfigureAwait(false))
            {
                return await AddAsync(login, connection, stop).ConfigureAwait(false);
            }

            _unknown.Add($"{relation}, but from this machine that address leads to another server.");
        }
        catch (RunnerException failure)
        {
            _unknown.Add($"{relation}, which cannot be checked. {failure.Reason}");
        }

        return null;
    }
}
