namespace ActorOrchestrator.TestSupport;

/// <summary>All members of one etcd, as processes.</summary>
public sealed class ServerCluster(ImmutableArray<ServerProcess> founders) : IAsyncDisposable
{
    /// <summary>In the order in which they came.</summary>
    public ImmutableArray<ServerProcess> Members { get; private set; } = founders;

    /// <summary>Where all of them answer.</summary>
    public EtcdAddress Address => new([.. Members.Select(member => member.Endpoint)]);

    /// <summary>What each has logged last.</summary>
    public string Logs => string.Join("\n\n", Members.Select(member => $"{member.Name}:\n{member.Log}"));

    /// <summary>Starts all members, and waits until each serves.</summary>
    public static async Task<ServerCluster> StartAsync(ServerProcessOptions options) =>
        new(await ServerProcess.StartClusterAsync(options));

    /// <summary>A member that is not started yet, and ends with the cluster.</summary>
    public ServerProcess Prepare(string name, ServerProcessOptions options)
    {
        Members = Members.Add(ServerProcess.Prepare(name, options));
        return Members[^1];
    }

    /// <summary>Asks one member how it is.</summary>
    public static async Task<StatusResponse> StatusAsync(ServerProcess member)
    {
        await using var etcd = TestClient.Connect($"{member.Endpoint}");
        return await etcd.Maintenance.StatusAsync(new() { Deadline = RealTime.Patience });
    }

    /// <summary>Waits until all name the same leader. All must run.</summary>
    public async Task<ServerProcess> LeaderAsync()
    {
        int at = -1;
        await RealTime.UntilAsync(
            async () =>
            {
                StatusResponse[] all = await Task.WhenAll(Members.Select(StatusAsync));
                at = Array.FindIndex(all, one => all.All(other => other.Leader == one.Header.MemberId));
                return at >= 0;
            },
            () => $"the members agree on no leader.\n{Logs}");
        return Members[at];
    }

    /// <summary>SIGTERM for all.</summary>
    public Task StopAsync() => Task.WhenAll(Members.Select(member => member.StopAsync()));

    /// <summary>SIGKILL for all.</summary>
    public Task KillAsync() => Task.WhenAll(Members.Select(member => member.KillAsync()));

    /// <summary>Starts all again, at once: none serves without a majority.</summary>
    public Task RestartAsync() => Task.WhenAll(Members.Select(member => member.RestartAsync()));

    /// <summary>Every member has the same history up to now.</summary>
    public async Task AssertEqualAsync()
    {
        var hashes = new List<(long Revision, uint Hash)>();
        foreach (ServerProcess member in Members)
        {
            // A linearizable read: the member has caught up when it answers.
            await using var etcd = TestClient.Connect($"{member.Endpoint}");
            var patient = new CallOptions { Deadline = RealTime.Patience };
            long now = (await etcd.Kv.RangeAsync(new() { Key = KeyRange.Single("/").Key }, patient)).Header.Revision;
            long revision = hashes is [var first, ..] ? first.Revision : now;
            hashes.Add((revision, (await etcd.Maintenance.HashKvAsync(revision, patient)).Hash));
        }

        Assert.Single(hashes.Distinct());
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ServerProcess member in Members)
        {
            await member.DisposeAsync();
        }
    }
}
