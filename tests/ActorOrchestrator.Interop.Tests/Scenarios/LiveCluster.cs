using ActorOrchestrator.Etcd.Tests.Contract;

namespace ActorOrchestrator.Interop.Tests.Scenarios;

/// <summary>Members on a real etcd, and the store as an outsider sees it.</summary>
internal sealed class LiveCluster : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(5);

    private readonly ServerProcess _server;
    private readonly Action<OrchestratorOptions> _configure;
    private readonly List<LiveMember> _members = [];
    private readonly HashSet<FenceToken> _taken = [];

    private LiveCluster(ServerProcess server, Action<OrchestratorOptions> configure) =>
        (_server, _configure, Etcd) = (server, configure, TestClient.Connect($"{server.Endpoint}"));

    public IEtcdClient Etcd { get; }

    public IReadOnlyList<LiveMember> Members => _members;

    /// <summary>Starts etcd and then members, one after the other, so that they stand in the election in their
    /// order.</summary>
    public static async Task<LiveCluster> StartAsync(int members, Action<OrchestratorOptions> configure)
    {
        var cluster = new LiveCluster(await ServerProcess.StartAsync(), configure);
        for (int i = 1; i <= members; i++)
        {
            await cluster.AddMemberAsync();
            await cluster.QueueAsync(i);
        }

        return cluster;
    }

    public async Task<LiveMember> AddMemberAsync()
    {
        _members.Add(await StartMemberAsync($"node-{_members.Count + 1}"));
        return _members[^1];
    }

    /// <summary>Ends a member in order, and starts it again under its name.</summary>
    public async Task RestartAsync(int index)
    {
        await _members[index].DisposeAsync();
        _members[index] = await StartMemberAsync(_members[index].Name);
    }

    /// <summary>Waits for something. Looks all the time that no two members say that they lead (L9).</summary>
    public Task UntilAsync(Func<bool> wanted, string what) => RealTime.UntilAsync(
        () =>
        {
            AssertOneLeader();
            return wanted();
        },
        every: Pause, what: what);

    /// <summary>Waits until one leads.</summary>
    public async Task<LiveMember> LeaderAsync(LiveMember? except = null)
    {
        LiveMember? leader = null;
        await UntilAsync(
            () => (leader = _members.Find(member => member != except && TokenOf(member) is not null)) is not null,
            "one leads");
        return leader!;
    }

    /// <summary>The members in the order in which they stand in the election, as soon as there are so many.</summary>
    public async Task<string[]> QueueAsync(int count)
    {
        RangeResponse candidates = new();
        await RealTime.UntilAsync(
            async () => (candidates = await ReadAsync("/app/__ao__/owner/")).Kvs.Count == count,
            () => $"{candidates}", Pause, $"{count} candidates");
        RangeResponse members = await ReadAsync("/app/__ao__/member/");
        return
        [
            .. from candidate in candidates.Kvs
               orderby candidate.CreateRevision
               join member in members.Kvs on candidate.Lease equals member.Lease
               select member.Key.ToText().Split('/')[^1],
        ];
    }

    public async Task PutAsync(EtcdKey key, string value) => await Etcd.Kv.PutAsync(key.Bytes.ToText(), value);

    public async Task<string?> GetAsync(EtcdKey key) => (await Etcd.Kv.GetAsync(key.Bytes.ToText()))?.Value.ToText();

    /// <summary>What becomes of a member that is dead for etcd.</summary>
    public async Task LoseSessionAsync(LiveMember leader) =>
        await Etcd.Lease.RevokeAsync(TakeFrom(leader).LeaseId);

    /// <summary>Deletes the key by which a member leads.</summary>
    public async Task LoseKeyAsync(LiveMember leader) =>
        await Etcd.Kv.DeleteRangeAsync(new() { Key = TakeFrom(leader).Key.Bytes });

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_members.Select(member => member.DisposeAsync().AsTask()));
        await Etcd.DisposeAsync();
        await _server.DisposeAsync();
    }

    private Task<LiveMember> StartMemberAsync(string name) => LiveMember.StartAsync(name, o =>
    {
        o.UseEtcd($"{_server.Endpoint}");
        _configure(o);
    });

    private async Task<RangeResponse> ReadAsync(string prefix) => await Etcd.Kv.GetAsync(KeyRange.Prefix(prefix));

    private FenceToken TakeFrom(LiveMember leader)
    {
        FenceToken token = leader.Own.Leadership.Token!;
        _taken.Add(token);
        return token;
    }

    private void AssertOneLeader()
    {
        foreach (LiveMember member in _members)
        {
            // One may stop and another begin between two looks: only who leads before and after has led in between.
            FenceToken? before = TokenOf(member);
            LiveMember? other = _members.Find(one => one != member && TokenOf(one) is not null);
            Assert.False(
                before is not null && other is not null && TokenOf(member) == before, $"{member} and {other} lead.");
        }
    }

    // Whose key somebody else has taken away learns of it a moment later. Until then the store refuses what it writes.
    private FenceToken? TokenOf(LiveMember member) =>
        member.Own.Leadership.Token is { } token && !_taken.Contains(token) ? token : null;
}
