using System.CommandLine;
using System.Globalization;
using System.Runtime.InteropServices;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Dev;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Cli.Top;
using MySqlConnector;

namespace ActorOrchestrator.Cli.Commands.Cluster;

/// <summary><c>ao dev</c>: a whole cluster on this machine, at work.</summary>
internal sealed class DevVerb : Verb
{
    private const string Embedded = "embedded";
    private const string Real = "real";

    private readonly Option<long> _nodes = Number("--nodes", "Number of members; 4 by default.");
    private readonly Option<string?> _etcd = Value<string?>(
        "--etcd", "'real' starts the installed etcd, a URL uses a running one; the built-in server by default.",
        "embedded|real|URL,…");

    private readonly Option<long> _etcdMembers =
        Number("--etcd-members", "Number of etcd members to start: 1, 3, 5 or 7; 1 by default.");

    private readonly Option<string?> _databases = Value<string?>(
        "--databases", "Merges two temporary MariaDB servers into a third; by default, files are merged.", "mariadb");

    private readonly Option<string?> _with = Value<string?>(
        "--with",
        "The demo to run: dm merges sharded tables; jobs runs twenty counter jobs; dm,jobs (the default) does both; "
        + "cdc runs a changefeed and kills the member that runs it.",
        "dm|jobs|dm,jobs|cdc");

    private readonly Option<string?> _data =
        Value<string?>("--data", "Folder for all data; by default nothing is kept after the run.", "DIR");

    private readonly Option<string?> _pace = Value<string?>(
        "--pace", "Pause between batches of source events; 2s on a terminal, else 100ms.", "TIME");

    private readonly Option<long> _rows =
        Number("--rows", "Events per source between schema changes; 400 by default.");

    private readonly Option<bool> _once = Flag(
        "--once",
        "Kills the leader, checks that all rows match and that each job resumed from its checkpoint, and exits. With "
        + "--with dm, no member is killed. The default when not on a terminal.");

    private readonly Option<string?> _dashboard = Value<string?>(
        "--dashboard", "The dashboard's port; by default 7070, or a free port if that is in use.", "PORT|off");

    private readonly Option<bool> _commands = DashboardVerb.AllowCommands();

    public DevVerb()
        : base("dev", "Starts a local demo cluster with a live view.", "ao dev --nodes 4")
    {
        foreach (Option option in (ReadOnlySpan<Option>)
            [_nodes, _etcd, _etcdMembers, _with, _databases, _data, _pace, _rows, _once, _dashboard, _commands])
        {
            Add(option);
        }
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        DevSetting setting = Read(call);
        _ = call.ReadSecret(); // Its processes must share it, which a user without a home folder learns here.
        if (call.Settings.DryRun)
        {
            return call.Print(Report.One(
                ("members", setting.Nodes), setting.HasJobs ? ("jobs", CounterJobs.Count) : ("rows", setting.Rows)));
        }

        if (setting.Data is { } data && JobFiles.AreIn(data))
        {
            setting = setting with { Data = JobFiles.FolderForNewRun(data) };
            call.Progress($"{data} contains the sources of an earlier run, so this run uses {setting.Data}.");
        }

        // Closing the terminal ends the demo like Ctrl+C, so that its temporary data is deleted.
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, signal =>
        {
            signal.Cancel = true;
            ended.Cancel();
        });
        try
        {
            return await (setting switch
            {
                { HasJobs: true } => JobDemo.RunAsync(call, setting, ended.Token),
                { Feeds: { } keys } => FeedDemo.RunAsync(call, setting, keys, ended.Token),
                _ => RunAsync(call, setting, ended.Token),
            });
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested && !stop.IsCancellationRequested)
        {
            return ExitCodes.Interrupted;
        }
        catch (EtcdException failed)
        {
            throw new CliException(FaultOf(failed, setting));
        }
        catch (JobException failed) when (failed.InnerException is EtcdException cause)
        {
            throw new CliException(FaultOf(cause, setting));
        }
        catch (MySqlException failed)
        {
            throw new CliException("AO-CLI-9105", details: [failed.Message]);
        }
    }

    /// <summary>Advice about the etcd that <c>ao dev</c> uses, which is never the one of <c>--endpoints</c>.</summary>
    public static Fault FaultOf(EtcdException failure, DevSetting setting) => setting.Etcd is { } given
        ? Fault.Of(failure).AskedAt(given, "--etcd")
        : Fault.Of(failure).AskedAtOwnEtcd();

    private static async Task<int> RunAsync(Call call, DevSetting setting, CancellationToken stop)
    {
        TimeProvider time = call.Shell.Time;
        await using DevDatabases? databases = setting.HasDatabases ? await StartDatabasesAsync(call, stop) : null;
        await using DevCluster cluster = await DevCluster.StartAsync(setting, call.Shell.Folder, time, stop);
        call.Progress($"etcd is at {cluster.Address}.");
        await using IEtcdClient etcd = cluster.Connect(call);
        await using DashboardServer? page = await DevDashboard.StartAsync(call, setting, etcd, stop);
        cluster.Dashboard = page?.SignInLink;
        MergeWithJobs? jobs = setting.HasJobsBesideMerge ? new MergeWithJobs(call, setting, cluster, etcd) : null;
        Task secondHalf = jobs?.FailedOver ?? Task.CompletedTask;
        IDevJob job = databases is null
            ? new MergeJob(cluster.Data, setting.Rows, time, setting.Migration) { SecondHalf = secondHalf }
            : new DatabaseJob(databases, cluster.Data, setting, time) { SecondHalf = secondHalf };
        cluster.StartNodes(setting.Nodes, setting.CapacityFor(job.EventsBySource.Count), time);
        PrivateFiles.Begin();
        await cluster.WhileNodesRunAsync(cancel => job.StartAsync(etcd, cancel), stop);
        call.Progress($"{setting.Nodes} members merge the tables of {job.Subject}; all data is in {cluster.Data}.");

        long began = time.GetTimestamp();
        using var feeding = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task feed = job.FeedAsync(etcd, setting.Pace, feeding.Token);
        ClusterView last;
        try
        {
            last = await DevShow.RunAsync(call, setting, cluster, etcd, job, feed, jobs, stop);
        }
        finally
        {
            await feeding.CancelAsync();
            await feed.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        TimeSpan took = time.GetElapsedTime(began);
        call.Progress("The members are handing over their work. Ctrl+C stops them immediately.");
        ImmutableArray<int> exits = await cluster.StopNodesAsync();
        int? rows = last.Merge.IsDone ? await CompareAsync(job) : null;
        call.Print(DevSummary.Of(last, took, rows, jobs?.Result));
        return setting.IsOnce && rows is null ? ExitCodes.Interrupted
            : exits.Contains(ExitCodes.StillGoing) ? ExitCodes.StillGoing
            : ExitCodes.Done;
    }

    private static async Task<DevDatabases> StartDatabasesAsync(Call call, CancellationToken stop)
    {
        call.Progress("Starting three MariaDB servers; they are deleted at the end.");
        DevDatabases databases = await DevDatabases.StartAsync(call.Shell.Time, stop);
        foreach ((string id, LocalServer server) in databases.Sources.Add(("target", databases.Target)))
        {
            call.Progress($"{id}: mariadb --no-defaults -u {server.User} -S {server.SocketPath}");
        }

        return databases;
    }

    private static async Task<int> CompareAsync(IDevJob job)
    {
        (int rows, ImmutableArray<string> faults) = await job.CompareAsync(CancellationToken.None);
        return faults.IsEmpty ? rows : throw new CliException("AO-CLI-9113", details: faults);
    }

    private static int EtcdMembers(long count, bool isOwn) =>
        !isOwn ? throw new FormatException("--etcd-members needs --etcd embedded or real, not an address.")
        : count is >= 1 and <= Limits.DevEtcdMembers && long.IsOddInteger(count) ? (int)count
        : throw new FormatException($"--etcd-members is {count}. Allowed: 1, 3, 5 or 7.");

    private static int? PortOf(string? text) => text is null or "off" ? null
        : ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ushort port) ? port
        : throw new FormatException($"--dashboard is '{text}'. Allowed: a port, or off.");

    private DevSetting Read(Call call)
    {
        ParseResult arguments = call.Arguments;
        long nodes = arguments.GetResult(_nodes) is null ? 4 : arguments.GetValue(_nodes);
        bool isOnce = arguments.GetValue(_once) || !call.Shell.CanDraw;
        string? etcd = arguments.GetValue(_etcd);
        try
        {
            string with = arguments.GetValue(_with) ?? "dm,jobs";
            bool merges = with is "dm" or "dm,jobs" or "jobs,dm";
            if (!merges && (with is not ("cdc" or "jobs") || arguments.GetValue(_databases) is not null))
            {
                throw new FormatException("--with must be dm or dm,jobs, or cdc or jobs without --databases.");
            }

            if (with is "jobs")
            {
                CounterJobs.RequireOwnRoot(call.Settings);
            }

            return new DevSetting
            {
                Nodes = nodes is > 0 and <= Limits.DevMembers ? (int)nodes
                    : throw new FormatException($"--nodes is {nodes}. Allowed: 1 to {Limits.DevMembers}."),
                Etcd = etcd is null or Embedded or Real ? null : EtcdAddress.Parse(etcd),
                Secret = call.Settings.Secret,
                Insecure = call.Settings.Insecure,
                Variables = call.Settings.Variables(withLogin: etcd is not (null or Embedded or Real)),
                IsRealEtcd = etcd is Real,
                EtcdMembers = arguments.GetResult(_etcdMembers) is null ? 1
                    : EtcdMembers(arguments.GetValue(_etcdMembers), isOwn: etcd is null or Embedded or Real),
                HasDatabases = arguments.GetValue(_databases) is { } kind
                    && (kind is "mariadb" ? true : throw new FormatException("--databases must be mariadb.")),
                Data = arguments.GetValue(_data),
                Migration = merges ? MigrationRoot.Required(call.Settings.Root) : new(),
                Feeds = with is "cdc" ? CaptureRoot.Required(call.Settings) : null,
                HasJobs = with is "jobs",
                HasJobsBesideMerge = merges && with is not "dm",
                IsOnce = isOnce,
                HasDashboard = arguments.GetValue(_dashboard) is not "off",
                DashboardPort = PortOf(arguments.GetValue(_dashboard)),
                AllowsCommands = arguments.GetValue(_commands),
                Pace = arguments.GetValue(_pace) is { } pace ? Durations.Parse(pace)
                    : isOnce ? Limits.FeedPace : Limits.LiveFeedPace,
                Rows = arguments.GetResult(_rows) is null ? Limits.DevRows
                    : arguments.GetValue(_rows) is >= 1 and <= 100_000 and var rows ? (int)rows
                    : throw new FormatException("--rows must be 1 to 100,000."),
            };
        }
        catch (FormatException wrong)
        {
            throw CliException.Usage("AO-CLI-9003", wrong.Message, $"For example `{Example}`.");
        }
    }
}
