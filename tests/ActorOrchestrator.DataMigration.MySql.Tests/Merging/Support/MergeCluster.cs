using System.Text.RegularExpressions;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Testing;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Merging;

/// <summary>Two hosts in this process, with a task that merges some databases of one server into one of another. Each
/// source reads the binlog by itself.</summary>
internal sealed partial class MergeCluster : IAsyncDisposable
{
    private static readonly MigrationOptions WithKey = new() { SecretKey = SecretKey.Parse(new string('1', 64)) };

    private static int s_clusters;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-merge-");
    private readonly TestHosts _hosts;
    private readonly string[] _sourceOf;
    private readonly HashSet<string> _started = new(StringComparer.Ordinal);
    private string _starting = "";
    private string _status = "";

    private MergeCluster(SourceServers servers, string[] sourceOf)
    {
        (Servers, _sourceOf) = (servers, sourceOf);
        _hosts = new TestHosts(Configure);
        Client = new MigrationClient(_hosts.Etcd, WithKey);
    }

    public SourceServers Servers { get; }

    /// <summary>Of the task, and of the merged database.</summary>
    public string Name { get; } = $"merge{Interlocked.Increment(ref s_clusters)}";

    public MigrationClient Client { get; }

    /// <summary>What has happened, for the message of a failure.</summary>
    public List<string> Log { get; } = [];

    /// <summary>Whether the task has <c>follow-shards: false</c>.</summary>
    public bool KeepsRows { get; private set; }

    /// <summary>The databases that the task reads by now.</summary>
    public IEnumerable<string> Shards => Enumerable.Range(0, _sourceOf.Length)
        .Where(shard => _started.Contains(_sourceOf[shard])).Select(DatabaseOf);

    /// <param name="sourceOf">The source of each shard.</param>
    public static async Task RunAsync(SourceServers servers, string[] sourceOf, Func<MergeCluster, Task> test)
    {
        await using var cluster = new MergeCluster(servers, sourceOf);
        try
        {
            await servers.Upstream.ExecuteAsync(
                string.Concat(sourceOf.Select((_, shard) => $"CREATE DATABASE {cluster.DatabaseOf(shard)};")));
            await cluster.StartHostAsync("one");
            await cluster.StartHostAsync("two");
            await test(cluster);
        }
        catch (Exception failure)
        {
            cluster.Log.AddRange(await cluster.ShardKeysAsync());
            throw new InvalidOperationException($"{failure.Message}\n{string.Join('\n', cluster.Log)}", failure);
        }
    }

    public Task RunAsync(int shard, string sql)
    {
        Log.Add($"{shard}: {sql}");
        return Servers.Upstream.ExecuteAsync($"USE {DatabaseOf(shard)}; {sql}");
    }

    /// <summary>Starts the task on some sources, or on all, and waits for their first snapshots.</summary>
    /// <param name="settings">Lines of the task file.</param>
    /// <param name="route">Further fields of its route.</param>
    public async Task StartAsync(string settings, string route = "", params string[] sources)
    {
        KeepsRows = settings.Contains("follow-shards: false", StringComparison.Ordinal);
        string[] all = [.. _sourceOf.Distinct()];
        string[] added = [.. (sources is [] ? all : sources).Where(_started.Add)];
        Log.Add($"-- starts on {string.Join(", ", added)} with {settings.ReplaceLineEndings(", ")}");
        foreach (string source in _started.Count == added.Length ? all : [])
        {
            string file = $"source-id: {source}\nfrom: {LoginOf(Servers.Upstream)}";
            await SendAsync(new MigrationCommand.AddSource(SourceFile.Read(file, "source").Value!));
        }

        string task = $$"""
            name: {{Name}}
            task-mode: all
            target-database: {{LoginOf(Servers.Target)}}
            routes: { r: { schema-pattern: "{{Name}}_*", target-schema: {{Name}}{{route}} } }
            mysql-instances: [{{string.Join(", ", all.Select(InstanceOf))}}]
            block-allow-list: { {{string.Join(", ", all.Select(ListOf))}} }
            {{settings}}
            """;
        await SendAsync(new MigrationCommand.StartTask(TaskFile.Read(task, "task").Value!) { Sources = [.. added] });
        await RealTime.UntilAsync(async () =>
            (await ReadAsync()).Subtasks.Count(one => one.Unit is not "" || one.Code is not "") == _started.Count);

        static string InstanceOf(string id) => $"{{ source-id: {id}, block-allow-list: {id}, route-rules: [r] }}";
        string ListOf(string id) => $"{id}: {{ do-dbs: [{string.Join(", ", DatabasesOf(id))}] }}";
    }

    /// <summary>Ends a host without a shutdown, and starts it again.</summary>
    /// <param name="losesFiles">Whether its copies are gone then.</param>
    public async Task KillAsync(string host, bool losesFiles)
    {
        Log.Add($"-- kills {host}");
        await _hosts.KillAsync(_hosts[host]);
        string folder = Path.Combine(_folder.FullName, host);
        if (losesFiles && Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }

        await StartHostAsync(host);
    }

    /// <summary>Asks what <c>ao task wait --caught-up</c> asks.</summary>
    /// <returns>False also if a subtask has failed.</returns>
    public async Task<bool> TryCatchUpAsync(TimeSpan timeout)
    {
        try
        {
            await new TaskVerifier(Client, Name).WaitUntilCaughtUpAsync(timeout);
            return true;
        }
        catch (MigrationException failure)
            when (failure.Kind is MigrationFailure.TimedOut or MigrationFailure.TaskFailed)
        {
            return false;
        }
    }

    public async Task<TaskView> ReadAsync()
    {
        MigrationPicture picture = await Client.ReadAsync(default);
        TaskView task = picture.RequireTask(Name);
        string status = string.Join('\n', task.Subtasks
            .Select(one => string.Join(' ', [
                $"-- {one.Config.Source}: {one.Stage} {one.Unit} {one.Code} {one.Reason} {one.WaitsFor}",
                .. one.Parked, .. one.Warnings]))
            .Concat(picture.Locks.Select(one => $"-- lock {one.Id}: {one.State} {one.Owner}")));
        if (!status.Is(_status))
        {
            Log.Add(_status = status);
        }

        return task;
    }

    /// <summary>Does what the error of a failed subtask says, if that is a new copy.</summary>
    /// <returns>False if none has failed.</returns>
    public async Task<bool> TryRepairAsync()
    {
        TaskView task = await ReadAsync();
        if (task.Subtasks.FirstOrDefault(one => one is { Code: not "", NextTry: null }) is not { } failed)
        {
            return false;
        }

        Match advice = CopyAdvice().Match(failed.Reason);
        Assert.True(advice.Success, $"{failed.Config.Source} has failed, and advises no copy: {failed.Reason}");
        await CopyAsync(advice.Groups["table"].Value);
        return true;
    }

    /// <summary>Waits until a subtask fails or waits for a reason with this text.</summary>
    public async Task<SubtaskView> ExpectReasonAsync(string text)
    {
        SubtaskView? found = null;
        await RealTime.UntilAsync(
            async () => (found = (await ReadAsync()).Subtasks
                .FirstOrDefault(one => one.Reason.Contains(text, StringComparison.Ordinal))) is not null,
            () => $"No subtask says {text}.");
        return found!;
    }

    /// <summary>Orders the copy that a subtask advises while it waits for other shards to narrow a column.</summary>
    /// <returns>False if none waits for that.</returns>
    public async Task<bool> TryEndWaitAsync()
    {
        SubtaskView? waiting = (await ReadAsync()).Subtasks
            .FirstOrDefault(one => one.Reason.Contains("If none will", StringComparison.Ordinal));
        if (waiting is not null)
        {
            await CopyAsync(CopyAdvice().Match(waiting.Reason).Groups["table"].Value);
        }

        return waiting is not null;
    }

    /// <summary>Sends what <c>ao task copy</c> sends, and waits until the sources have taken it.</summary>
    public async Task CopyAsync(string table)
    {
        Log.Add($"-- copies {table}");
        foreach (string source in _started)
        {
            await SendAsync(new MigrationCommand.CopyTables(Name, source, []) { Targets = [new(Name, table)] });
        }

        await RealTime.UntilAsync(
            async () =>
            {
                MigrationPicture picture = await Client.ReadAsync(default);
                return !picture.View.Snapshot.All(picture.View.Keys.CopyOrders).Any();
            },
            () => "A source has not taken the order.");
    }

    public async ValueTask DisposeAsync()
    {
        await _hosts.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [GeneratedRegex(@"ao task copy \S+ \W*\w+\W+(?<table>\w+)")]
    private static partial Regex CopyAdvice();

    private static string LoginOf(LocalServer server) =>
        $"{{ host: {server.Host}, port: {server.Port}, user: {server.User}, password: '{server.Password}' }}";

    private string DatabaseOf(int shard) => $"{Name}_{shard}";

    private IEnumerable<string> DatabasesOf(string source) =>
        Enumerable.Range(0, _sourceOf.Length).Where(shard => _sourceOf[shard].Is(source)).Select(DatabaseOf);

    private void Configure(IServiceCollection services)
    {
        var worker = new MigrationWorkerOptions(_starting, Path.Combine(_folder.FullName, _starting)) { Capacity = 3 };
        services.AddActorOrchestrator("migration", options =>
        {
            options.DrainTimeout = TimeSpan.FromMilliseconds(200); // A killed host cannot drain.
            options.UseEtcd(_hosts.Etcd).AddMigrationMaster(WithKey).AddMigrationWorker(worker.WithMySql(), WithKey);
        });
    }

    private async Task<IEnumerable<string>> ShardKeysAsync()
    {
        var range = new RangeRequest { Key = ByteString.CopyFromUtf8("/"), RangeEnd = ByteString.CopyFromUtf8("0") };
        return from pair in (await _hosts.Etcd.Kv.RangeAsync(range)).Kvs
               let key = pair.Key.ToStringUtf8()
               where key.Contains("/shard/", StringComparison.Ordinal)
                   || key.Contains("imist/", StringComparison.Ordinal)
               select $"## {key} at {pair.ModRevision}: {pair.Value.ToStringUtf8()}";
    }

    private Task StartHostAsync(string name) => _hosts.StartAsync(_starting = name);

    private async Task SendAsync(MigrationCommand command)
    {
        const string NoWorkerYet = "AO-SCH-4009";
        MigrationReply? reply = null;
        await RealTime.UntilAsync(async () => (reply = await Client.AskAsync(command, RealTime.Patience))
            is not MigrationReply.Refused { Code: NoWorkerYet });
        Assert.True(reply is MigrationReply.Accepted, $"{reply}");
    }
}
