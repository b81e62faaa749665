using System.Collections.Concurrent;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;

namespace ActorOrchestrator.Jobs;

/// <summary>Puts the jobs that were declared at registration, and retries until etcd has them.</summary>
internal static class DeclaredJobs
{
    private const string Code = "AO-JOB-0305";
    private const int PutsAtOnce = 100;

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LastPause = TimeSpan.FromSeconds(2);

    /// <param name="findConflict">Returns why this process must not run a kind on what is stored.</param>
    public static async Task PutAsync(
        OrchestratorSetting setting, Func<OrchestratorSetting, JobKind, Task<string?>> findConflict,
        CancellationToken ended)
    {
        var client =
            new JobClient(setting.Etcd, setting.Root, setting.Options.Advanced.ReservedPath, setting.Continuations);
        IEnumerable<(JobKind Kind, string Id, object Value)> declared =
            from kind in setting.Options.Jobs
            from job in kind.Options.Declared
            select (kind, job.Key, job.Value);
        var loggedCauses = new ConcurrentDictionary<string, bool>(StringComparer.Ordinal);
        foreach ((JobKind Kind, string Id, object Value)[] some in declared.Chunk(PutsAtOnce))
        {
            await Task.WhenAll(some.Select(job => PutOneAsync(job.Kind, job.Id, job.Value))).ConfigureAwait(false);
        }

        setting.DeclaredJobsStored.TrySetResult();

        // A process that stops ends a rolling deploy while the old ones still serve.
        void Refuse(JobKind kind, string conflict)
        {
            if (loggedCauses.TryAdd(conflict, true))
            {
                setting.Jobs.Set("AO-JOB-0303", kind.Name, conflict, isFatal: true);
                setting.Telemetry.Jobs.GivenUp("AO-JOB-0303", kind.Name, conflict);
                setting.Fail("AO-JOB-0303", conflict, Limits.RefusedExit);
            }
        }

        async Task PutOneAsync(JobKind kind, string id, object value)
        {
            string subject = $"declared {kind.Name}/{id}";
            for (int failures = 0; !ended.IsCancellationRequested; failures++)
            {
                try
                {
                    if (await findConflict(setting, kind).ConfigureAwait(false) is { } conflict)
                    {
                        Refuse(kind, conflict);
                        return;
                    }

                    await client.PutAsync(kind.Name, id, JobSpecs.Of(kind, id, value), ended, kind.Options)
                        .ConfigureAwait(false);
                    setting.Jobs.Clear(Code, subject);
                    return;
                }
                catch (Exception failure) when (!ended.IsCancellationRequested)
                {
                    string reason = $"the declared job {kind.Name}/{id} is not stored yet: {failure.Message}";

                    // While etcd is away, all fail alike. The log names one job, and the status counts the others.
                    string cause = failure is JobException { Code: Code } ? Code : subject;
                    setting.Jobs.Set(Code, subject, reason);
                    if (loggedCauses.TryAdd(cause, true))
                    {
                        setting.Telemetry.Jobs.Troubled(Code, reason);
                    }
                }

                await Task.Delay(Backoff.Doubled(FirstPause, LastPause, failures), setting.Time, CancellationToken.None)
                    .ConfigureAwait(false);
            }
        }
    }
}
