using System.Text.Json;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Commands;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.Cli.Commands;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Dev;

/// <summary><c>ao dev --with cdc</c>: captures send the changes of keys to files, and the busy one is killed.</summary>
internal sealed class FeedDemo(Call call, DevCluster cluster, IEtcdClient etcd, FeedKeys keys)
{
    private const string Feed = "demo";
    private const string Prefix = "/demo/orders/";
    private const int Orders = 50;

    private readonly FeedClient _feeds = new(etcd, keys.Cluster, call.Shell.Time);
    private readonly string _folder = Path.Combine(cluster.Data, "changes");
    private string _told = "";
    private int _written;

    public static async Task<int> RunAsync(Call call, DevSetting setting, FeedKeys keys, CancellationToken stop)
    {
        TimeProvider time = call.Shell.Time;
        await using DevCluster cluster = await DevCluster.StartAsync(setting, call.Shell.Folder, time, stop);
        await using IEtcdClient etcd = cluster.Connect(call);
        await using DashboardServer? page = await DevDashboard.StartAsync(call, setting, etcd, stop);
        cluster.StartNodes(setting.Nodes, 1, time);
        return await new FeedDemo(call, cluster, etcd, keys).ShowAsync(setting, stop);
    }

    private async Task<int> ShowAsync(DevSetting setting, CancellationToken stop)
    {
        await _feeds.ApplyAsync(FeedDefinition.Parse(JsonSerializer.Serialize(new
        {
            name = Feed,
            source = new { type = "etcd", prefix = Prefix },
            format = "row",
            sink = new { type = "file", folder = _folder },
        })), stop);
        call.Progress($"etcd is at {cluster.Address}. The feed {Feed} sends the changes of {Prefix} to {_folder}.");
        FeedView busy =
            await WriteUntilAsync(feed => feed.Changes >= setting.Rows / 4 && feed.Capture is not null, stop);
        if (setting.Nodes > 1)
        {
            call.Progress($"Killing {busy.Capture}. Another capture takes over when the session expires.");
            cluster.Kill(busy.Capture!);
        }

        await WriteUntilAsync(feed => feed.State is FeedState.Normal && _written >= setting.Rows
            && (setting.Nodes is 1 || !string.Equals(feed.Capture, busy.Capture, StringComparison.Ordinal)), stop);
        if (!setting.IsOnce)
        {
            call.Progress(
                $"Try `{cluster.Tool} feed show {Feed}` or `feed pause {Feed}` in this folder. Press Ctrl+C to stop.");
            await WriteUntilAsync(_ => false, stop);
        }

        long end = (await etcd.Kv.PutAsync($"{Prefix}end", "", cancellationToken: stop)).Header.Revision;
        FeedView last = await WriteUntilAsync(feed => feed.CheckpointTs >= end, stop, writes: false);
        await cluster.StopNodesAsync();
        var stored = (await etcd.Kv.GetAsync(KeyRange.Prefix(Prefix), cancellationToken: stop)).Kvs
            .Select(pair => KeyValuePair.Create(pair.Key.ToStringUtf8(), pair.Value.ToStringUtf8())).ToHashSet();
        return stored.SetEquals(Replay())
            ? call.Print(Report.One(("changes", last.Changes), ("keys", stored.Count)) with
            {
                Sentence = $"The changes in the files give exactly the {stored.Count} keys of etcd.",
            })
            : throw new CliException("AO-CLI-9113", "The files do not give the keys of etcd.");
    }

    private async Task<FeedView> WriteUntilAsync(
        Func<FeedView, bool> isDone, CancellationToken stop, bool writes = true)
    {
        while (true)
        {
            for (int end = _written + (writes ? 10 : 0); _written < end; _written++)
            {
                string key = $"{Prefix}{_written * 7 % Orders}";
                await Txn.Of(_written % 9 is 8 && _written > Orders ? Op.Delete(key) : Op.Put(key, $"step {_written}"))
                    .CommitAsync(etcd.Kv, cancellationToken: stop);
            }

            FeedView feed = await _feeds.GetAsync(Feed, stop);
            string now =
                $"{Feed} is {FeedStateText.Of(feed.State)}{(feed.Capture is { } on ? $" on {on}" : "")}. {feed.Reason}";
            if (!now.Equals(_told, StringComparison.Ordinal))
            {
                call.Progress((_told = now).TrimEnd());
            }

            if (isDone(feed))
            {
                return feed;
            }

            _ = cluster.Nodes.Any(node => node.Process.ExitCode is null) && feed.State is not FeedState.Failed
                ? feed
                : throw new CliException("AO-CLI-9112", details: cluster.Nodes[0].Process.Log);
            await Task.Delay(Limits.FeedPace, call.Shell.Time, stop);
        }
    }

    /// <summary>As a consumer does it: files in the order of their names, whole lines only.</summary>
    private Dictionary<string, string> Replay()
    {
        Dictionary<string, string> rows = new(StringComparer.Ordinal);
        foreach (JsonElement line in Directory.GetFiles(_folder).Order(StringComparer.Ordinal)
            .SelectMany(file => File.ReadAllText(file).Split('\n')[..^1]).Select(line => JsonElement.Parse(line)))
        {
            string key = $"{line.GetProperty("key").GetProperty("key")}";
            rows.Remove(key);
            if (line.GetProperty("value") is { ValueKind: JsonValueKind.Object } row)
            {
                rows[key] = $"{row.GetProperty("value")}";
            }
        }

        return rows;
    }
}
