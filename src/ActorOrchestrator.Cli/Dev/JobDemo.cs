using ActorOrchestrator.Cli.Commands;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Cli.Top;

namespace ActorOrchestrator.Cli.Dev;

/// <summary><c>ao dev --with jobs</c>: members run jobs that count, and one of them is killed: by a key in the live
/// view, else by itself.</summary>
internal sealed class JobDemo(Call call, DevCluster cluster, IEtcdClient etcd)
{
    private readonly JobClient _jobs = new(etcd, CounterJobs.Root);

    public static async Task<int> RunAsync(Call call, DevSetting setting, CancellationToken stop)
    {
        TimeProvider time = call.Shell.Time;
        await using DevCluster cluster = await DevCluster.StartAsync(setting, call.Shell.Folder, time, stop);
        call.Progress($"etcd is at {cluster.Address}.");
        await using IEtcdClient etcd =
            call.Shell.Connect((call.Settings with { Endpoints = cluster.Address }).ClientOptions(time));
        await using DashboardServer? page = await DevDashboard.StartAsync(call, setting, etcd, stop);
        cluster.Dashboard = page?.Address;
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
        // Each has counted twice, so one that began anew after the kill would show a lower count.
        JobsView before = await UntilAsync(
            view => view.Running.Count(job => JobsView.CountOf(job) > 1) >= CounterJobs.Count
                && view.Members.All(member => member.Exit is not null || view.On(member).Any()),
            stop);
        call.Progress($"{before.Jobs.Length} jobs count and save: {Shares(before)}.");
        string? killed = before.Members.Count(member => member.Exit is null) > 1 ? before.Busiest : null;
        if (killed is not null)
        {
            call.Progress($"Killing {killed}. Its jobs move when its session expires.");
            cluster.Kill(killed);
        }

        var counted = before.Jobs.ToDictionary(job => job.Id, JobsView.CountOf, StringComparer.Ordinal);
        JobsView after = await UntilAsync(HasContinued, stop);
        call.Print(Report.One(("jobs", after.Jobs.Length), ("killed", killed)) with
        {
            Sentence = $"All {after.Jobs.Length} jobs count on from their checkpoints: {Shares(after)}.",
        });

        bool HasContinued(JobsView view)
        {
            if (view.Jobs.FirstOrDefault(job => GainOf(job) < 0) is { } behind)
            {
                throw new CliException("AO-CLI-9113", $"The count of {behind.Id} has gone back.");
            }

            return view.Running.Count(job => GainOf(job) > 0
                && !string.Equals(job.Member, killed, StringComparison.Ordinal)) == view.Jobs.Length;
        }

        long GainOf(JobStatus job) => JobsView.CountOf(job) - counted.GetValueOrDefault(job.Id);
    }

    private static string Shares(JobsView view) => string.Join(
        ", ", view.Members.Where(one => one.Exit is null).Select(one => $"{view.On(one).Count()} on {one.Name}"));

    private async Task<JobsView> UntilAsync(Func<JobsView, bool> holds, CancellationToken stop)
    {
        JobsView view;
        while (!holds(view = await ReadAsync(stop)))
        {
            await Task.Delay(Limits.LookPause, call.Shell.Time, stop);
        }

        return view;
    }

    private async Task<JobsView> ReadAsync(CancellationToken stop)
    {
        if (cluster.Nodes.All(node => node.Process.ExitCode is not null))
        {
            throw new CliException("AO-CLI-9112", details: cluster.Nodes[0].Process.Log);
        }

        // A list has no checkpoints.
        ImmutableArray<JobStatus> listed = await _jobs.ListAsync(CounterJobs.Kind, stop);
        JobStatus?[] jobs = await Task.WhenAll(listed.Select(job => _jobs.GetStatusAsync(job.Kind, job.Id, stop)));
        return new JobsView(
            [.. cluster.Nodes.Select(node => new MemberView(node.Name) { Exit = node.Process.ExitCode })],
            [.. jobs.OfType<JobStatus>()])
        {
            Tool = cluster.Tool,
            Dashboard = cluster.Dashboard,
            EtcdMembers =
                [.. await Task.WhenAll(cluster.EtcdMembers.Select(member => EtcdLook.AtAsync(etcd, member, stop)))],
        };
    }
}
