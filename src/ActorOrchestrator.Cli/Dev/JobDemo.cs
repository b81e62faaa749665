using ActorOrchestrator.Cli.Commands;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Cli.Top;

namespace ActorOrchestrator.Cli.Dev;

/// <summary><c>ao dev --with jobs</c>: members run jobs that count, and one of them is killed: by a key in the live
/// view, else by itself.</summary>
internal sealed class JobDemo(Call call, DevCluster cluster, IEtcdClient etcd)
{
    private readonly JobWatch _watch = new(etcd, CounterJobs.Root);

    public static async Task<int> RunAsync(Call call, DevSetting setting, CancellationToken stop)
    {
        TimeProvider time = call.Shell.Time;
        await using DevCluster cluster = await DevCluster.StartAsync(setting, call.Shell.Folder, time, stop);
        call.Progress($"etcd is at {cluster.Address}.");
        await using IEtcdClient etcd = cluster.Connect(call);
        await using DashboardServer? page = await DevDashboard.StartAsync(call, setting, etcd, stop);
        cluster.Dashboard = page?.SignInLink;
        cluster.StartNodes(setting.Nodes, 1, time);
        var demo = new JobDemo(call, cluster, etcd);
        await (setting.IsOnce ? demo.FailOverAsync(stop) : demo.ShowAsync(stop));

        call.Progress("The members are handing over their work. Ctrl+C stops them immediately.");
        ImmutableArray<int> exits = await cluster.StopNodesAsync();
        return exits.Contains(ExitCodes.StillGoing) ? ExitCodes.StillGoing : ExitCodes.Done;
    }

    private async Task ShowAsync(CancellationToken stop)
    {
        using var screen = new LiveScreen(call.Shell);
        var keys = new LiveKeys(call.Shell, cluster);
        try
        {
            bool goesOn = true;
            while (goesOn)
            {
                JobsView view = await ReadAsync(stop);
                screen.Show((size, height) => JobScreen.Draw(view, size, height));
                goesOn = await keys.WaitAsync(view.Busiest, view.EtcdMembers, stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Ctrl+C: the screen is given back first, then the members are drained.
        }
    }

    private async Task FailOverAsync(CancellationToken stop)
    {
        var failover = new JobFailover(call, cluster, _watch);
        var steps = new ClusterSteps();
        JobsView view;
        do
        {
            await Task.Delay(Limits.LookPause, call.Shell.Time, stop);
            view = await ReadAsync(stop);
            steps.Next(view).ToList().ForEach(call.Progress);
            await failover.AdvanceAsync(view, view.Busiest, stop);
        }
        while (failover.Result is null);

        call.Progress(DevSummary.JobsLine(failover.Result));
        call.Print(Report.One(("jobs", view.Jobs.Length), ("killed", failover.Result.Killed)) with
        {
            Sentence = $"All {view.Jobs.Length} jobs continue from their checkpoints: {view.Shares}.",
        });
    }

    private async Task<JobsView> ReadAsync(CancellationToken stop)
    {
        if (cluster.Nodes.All(node => node.Process.ExitCode is not null))
        {
            throw new CliException("AO-CLI-9112", details: cluster.Nodes[0].Process.Log);
        }

        return await _watch.ReadAsync(cluster.Nodes, stop) with
        {
            Tool = cluster.Tool,
            Dashboard = cluster.Dashboard,
            EtcdMembers =
                [.. await Task.WhenAll(cluster.EtcdMembers.Select(member => EtcdLook.AtAsync(etcd, member, stop)))],
        };
    }
}
