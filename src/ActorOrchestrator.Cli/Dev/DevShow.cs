using ActorOrchestrator.Cli.Commands;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Top;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>What <c>ao dev</c> shows while its cluster merges: a screen, or a line for each step.</summary>
internal static class DevShow
{
    /// <summary>Shows the cluster until Ctrl+C, or until all is done if that is enough.</summary>
    /// <returns>How it was last.</returns>
    public static async Task<ClusterView> RunAsync(
        Call call, DevSetting setting, DevCluster cluster, IEtcdClient etcd, IDevJob job, Task feed,
        MergeWithJobs? jobs, CancellationToken stop)
    {
        using var watch = new ClusterWatch(etcd, setting.Migration, WebSecurity.Of(call.Settings), call.Shell.Time);
        using LiveScreen? screen = setting.IsOnce ? null : new LiveScreen(call.Shell);
        var keys = new LiveKeys(call.Shell, cluster);
        var steps = new ClusterSteps();
        var history = new ClusterHistory();
        var view = new ClusterView { Etcd = $"{cluster.Address}" };
        try
        {
            while (!(setting.IsOnce && view.Merge.IsDone))
            {
                await (feed.IsFaulted ? feed : Task.CompletedTask);

                // Asked before the look: what is fed by then is seen by it.
                bool isFed = job.IsFed;
                view = await watch.LookAsync(cluster.Address, cluster.Nodes, Limits.Look, stop);
                MergeView merge = view.Merge with
                {
                    IsFed = isFed,
                    EventsExpected = job.EventCount,
                    ExpectedBySource = job.EventsBySource,
                };
                view = history.Add(view with { Merge = merge }, call.Shell.Time.GetUtcNow());
                if (jobs is not null)
                {
                    view = view with { Jobs = await jobs.ReadAsync(stop) };
                }

                if (screen is not null)
                {
                    view = await ForScreenAsync(view, cluster, etcd, stop);
                    screen.Show(view);
                }
                else
                {
                    steps.Next(view).ToList().ForEach(call.Progress);
                }

                if (setting.IsOnce && view.Merge.Faults is [_, ..] faults)
                {
                    throw new CliException("AO-CLI-9114", details: faults);
                }

                if (cluster.Nodes.All(node => node.Process.ExitCode is not null))
                {
                    throw new CliException("AO-CLI-9112", details: cluster.Nodes[0].Process.Log);
                }

                if (jobs is not null)
                {
                    await jobs.AdvanceAsync(view, stop);
                }

                if (screen is null)
                {
                    await Task.Delay(Limits.LookPause, call.Shell.Time, stop);
                }
                else if (!await keys.WaitAsync(view.Leader?.Member, view.EtcdMembers, stop))
                {
                    break;
                }
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Ctrl+C: the screen is given back first, then the members are drained.
        }

        return view;
    }

    private static async Task<ClusterView> ForScreenAsync(
        ClusterView view, DevCluster cluster, IEtcdClient etcd, CancellationToken stop) => view with
        {
            Tool = cluster.Tool,
            Dashboard = cluster.Dashboard,
            HasPage = Dashboard.Api.PageRoutes.Absence is null,
            EtcdMembers =
                [.. await Task.WhenAll(cluster.EtcdMembers.Select(member => EtcdLook.AtAsync(etcd, member, stop)))],
        };
}
