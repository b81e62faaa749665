using System.Globalization;
using ActorOrchestrator.Cli.Dev;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Top;

/// <summary>A cluster line by line, where there is no screen. Pure, but for what it has told already.</summary>
internal sealed class ClusterSteps
{
    private const int Parts = 10;
    private long _part;
    private string _jobs = "";

    /// <summary>What is new: events, each tenth of the work, and where the jobs run.</summary>
    public IEnumerable<string> Next(ClusterView cluster)
    {
        (long done, long all) = (cluster.Merge.Events, cluster.Merge.EventsExpected);
        long part = all == 0 ? 0 : done * Parts / all;
        string waits = cluster.Merge.Locks.Length switch
        {
            0 => "",
            1 => "; 1 lock waiting",
            var locks => $"; {Number(locks)} locks waiting",
        };
        string[] progress = part > _part ? [$"{Number(done)} of {Number(all)} events moved{waits}."] : [];
        _part = Math.Max(part, _part);
        return cluster.News.Select(told => $"{told.Member}: {UserText.Escape(told.Text)}").Concat(progress)
            .Concat(cluster.Jobs is null ? [] : Next(cluster.Jobs));
    }

    /// <summary>Where the jobs run, if that has changed.</summary>
    public IEnumerable<string> Next(JobsView jobs)
    {
        if (jobs.Jobs.IsEmpty || jobs.Summary.Equals(_jobs, StringComparison.Ordinal))
        {
            return [];
        }

        _jobs = jobs.Summary;
        return [_jobs];
    }

    private static string Number(long number) => number.ToString("#,0", CultureInfo.InvariantCulture);
}
