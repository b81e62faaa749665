namespace ActorOrchestrator.Deployment.Tests.Kubernetes;

/// <summary>
/// Goal: Kubernetes keeps its objects in the embedded server, and loses none with the server's leader.
/// Method: kube-apiserver on three members as processes; SIGKILL for their leader while clients create and watch.
/// </summary>
public sealed class ApiServerTests
{
    private const string Last = "z-last";

    [Fact]
    public async Task The_manifests_of_docs_operate_are_valid()
    {
        await using ServerCluster etcd = await ServerCluster.StartAsync(ServerProcessOptions.ThreeEmbedded);
        await using var kube = new ApiServer(etcd.Address);
        await kube.ReadyAsync();
        string[] manifests = Checkout.Read("docs/operate/kubernetes.yaml").Split("\n---\n");

        Assert.Equal(8, manifests.Length);
        foreach (string manifest in manifests)
        {
            string[] head = [.. manifest.Split('\n').Where(line => line is not ['#', ..]).Take(2)];
            (string version, string kind) = (head[0].Split(' ')[1], head[1].Split(' ')[1].ToLowerInvariant());
            string plural = kind is "networkpolicy" ? "networkpolicies" : $"{kind}s";
            await kube.ValidateAsync(
                $"/{(version is "v1" ? "api" : "apis")}/{version}/namespaces/default/{plural}", manifest);
        }
    }

    [Fact]
    public async Task Every_object_is_listed_and_watched_once_although_the_leader_is_killed()
    {
        await using ServerCluster etcd = await ServerCluster.StartAsync(ServerProcessOptions.ThreeEmbedded with
        {
            Election = TimeSpan.FromMilliseconds(500),
            Flags = ["--feature-gates=InitialCorruptCheck=true", "--watch-progress-notify-interval=5s"],
        });
        await using var kube = new ApiServer(etcd.Address);
        await kube.ReadyAsync();
        Task<List<string>> watched = kube.WatchAsync((await kube.ListAsync()).Version, Last);
        await using var writers = new Writers(kube.CreateAsync);
        await writers.MoreAsync(50);

        ServerProcess leader = await etcd.LeaderAsync();
        await leader.KillAsync();
        await writers.MoreAsync(50);
        await leader.RestartAsync();

        ImmutableArray<string> created = [.. await writers.StopAsync(), Last];
        await RealTime.UntilAsync(() => kube.CreateAsync(Last), () => kube.Log);
        Assert.Equal(created, (await kube.ListAsync()).Names);
        Assert.Equal(created, (await RealTime.Expect(watched, "the last event")).Order(StringComparer.Ordinal));
        await etcd.AssertEqualAsync();
    }
}
