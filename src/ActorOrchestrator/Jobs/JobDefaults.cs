using ActorOrchestrator.Context;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Reactors;

namespace ActorOrchestrator.Jobs;

/// <summary>What an orchestrator with jobs has without being told: a root, and the reactor that
/// places jobs, by which it also stands in the election.</summary>
internal static class JobDefaults
{
    private const string Placer = "job-placer";

    /// <summary>Completes options that were checked.</summary>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="name">Of the orchestrator.</param>
    /// <param name="setting">Asked when the orchestrator runs.</param>
    /// <param name="cleanup">Called for each placer.</param>
    public static void Apply(
        OrchestratorOptions options, string name, Func<OrchestratorSetting> setting, Func<IJobCleanup> cleanup)
    {
        if (!options.HasJobs || options.Reactors.Exists(reactor => reactor.IsBuiltIn))
        {
            return;
        }

        options.Advanced.Root ??= options.Reactors is [var first, ..] ? first.Prefix : KeyPrefix.Of($"/{name}/");
        if (!options.RunsJobs && !options.Reactors.Exists(reactor => reactor.Scope is ReactorScope.Owner))
        {
            // A client stays out of the election.
            return;
        }

        var keys = new JobKeys(new ReservedKeys(options.Advanced.Root, options.Advanced.ReservedPath).Root);
        var reactor = new ReactorOptions
        {
            // A new job must not wait for a tick. Changes are still batched, because no tick starts during a commit.
            TickInterval = TimeSpan.FromMilliseconds(1),

            // A shard for each member would leave an epoch key behind for each process that has ever run.
            Advanced = { IdleTickInterval = Timeout.InfiniteTimeSpan, TickBurst = 10, ShardSegments = 1 },
        };
        options.Reactors.Add(new ReactorRegistration(
            Placer, keys.Plan, ReactorScope.Owner, reactor,
            _ => new JobPlacer(
                keys, (unplaced, quarantined) => Tell(setting().Jobs, unplaced, quarantined), cleanup()))
        {
            IsBuiltIn = true,
        });
    }

    private static void Tell(JobBoard board, int unplaced, int quarantined)
    {
        Show("AO-JOB-0313", unplaced, "jobs that fit on no process");
        Show("AO-JOB-0315", quarantined, "jobs that are quarantined because they crash their process");

        void Show(string code, int count, string what)
        {
            if (count == 0)
            {
                board.Clear(code, Placer);
            }
            else
            {
                board.Set(code, Placer, $"{what}: {count}; ao job list says why");
            }
        }
    }
}
