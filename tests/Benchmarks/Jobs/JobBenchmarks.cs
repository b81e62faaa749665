using Benchmarks.Core;

namespace Benchmarks.Jobs;

/// <summary>Jobs and the singleton, beside Cluster Sharding and Cluster Singleton in the same run.</summary>
internal static class JobBenchmarks
{
    private static readonly Row[] Rows =
    [
        new("handover", "1,000 jobs start on three processes, and one gets SIGTERM", _ => PauseRows.HandOverAsync()),
        new("kill", "the leader's process gets SIGKILL", _ => PauseRows.KillAsync()),
        new("idle", "three processes with 1,000 jobs that have nothing to do", _ => IdleJobsRow.RunAsync()),
        new("messages", "asking a job on another process; peer: Akka.Remote", _ => MessageRow.RunAsync()),
        new("start", "10,000 jobs on 10 members of one process; peer: 1,000 jobs", _ => StartRow.RunAsync()),
    ];

    /// <summary>Runs the rows that are named; all if none is.</summary>
    public static Task<int> RunAsync(string[] names) => RowTable.RunAsync(Rows, names, CoreBenchmarks.EtcdAsync);
}
