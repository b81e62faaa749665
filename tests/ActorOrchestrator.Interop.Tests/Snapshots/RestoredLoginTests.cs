namespace ActorOrchestrator.Interop.Tests.Snapshots;

/// <summary>
/// Goal: a client with a login continues after a restore, although etcd then neither accepts nor refuses its token.
/// Method: real etcd is restored in place. A token names a Raft index, and etcd waits until it has applied that.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class RestoredLoginTests
{
    [Fact]
    public async Task Calls_and_watches_log_in_again()
    {
        await using ServerProcess etcd = await ServerProcess.StartAsync(new() { Flags = ["--bcrypt-cost=4"] });
        var ctl = new EtcdCtl(etcd);
        string backup = Path.Combine(etcd.Folder, "backup.snap");
        await using (var anonymous = TestClient.Connect($"{etcd.Endpoint}"))
        {
            await Task.WhenAll(Enumerable.Range(0, 500).Select(i => anonymous.Kv.PutAsync("/old", $"{i}").AsTask()));
        }

        await ctl.RunAsync("user", "add", "root:secret");
        await ctl.RunAsync("user", "grant-role", "root", "root");
        await ctl.RunAsync("auth", "enable");
        string login = $"Endpoints={etcd.Endpoint};User=root;Password=secret";

        // The restored etcd never answers a call with the old token, so only a deadline makes a client log in again.
        TimeSpan deadline = RealTime.Patience / 12;
        await using EtcdClient writer = TestClient.Connect(login, deadline);
        await using EtcdClient watching = TestClient.Connect(login, deadline);
        long revision = (await writer.Kv.PutAsync("/before", "1")).Header.Revision;
        await watching.Kv.GetAsync("/before");
        await ctl.RunAsync("--user=root:secret", "snapshot", "save", backup);

        await etcd.KillAsync();
        Directory.Delete(etcd.Data, recursive: true);
        await using (var restore = ToolProcess.Start(
            MovingTests.Utl,
            [
                "snapshot", "restore", backup, $"--name={etcd.Name}", $"--data-dir={etcd.Data}",
                $"--initial-cluster={etcd.Name}={etcd.PeerUrl}", $"--initial-advertise-peer-urls={etcd.PeerUrl}",
            ]))
        {
            await restore.EndAsync("the restore");
        }

        await etcd.RestartAsync();

        await using IEtcdWatcher watcher =
            watching.Watch.Open(new WatchSpec(KeyRange.Prefix("/after")) { StartRevision = revision + 1 });
        await RealTime.Eventually(
            async () => Assert.Null(await Record.ExceptionAsync(() => writer.Kv.PutAsync("/after", "1").AsTask())));
        await RealTime.Expect(watcher.ReadAllAsync().AnyAsync(batch => batch.Events.Count > 0).AsTask(), "the event");
    }
}
