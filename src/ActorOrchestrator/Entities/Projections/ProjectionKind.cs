using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Keys.Json;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Entities.Projections;

/// <summary>Turns a projection into a kind with one declared job. Both have its name.</summary>
internal static class ProjectionKind
{
    /// <param name="kind">Null for the only one with this state.</param>
    public static void AddTo<TProjection, TState>(OrchestratorOptions orchestrator, string name, string? kind)
        where TProjection : class, IProjection<TState>
    {
        var options = new JobOptions<ProjectionValue>
        {
            Codec = new CheckedJson<ProjectionValue>(),
            Lifetime = JobLifetime.Continuous,
        };
        options.Declare(name, new ProjectionValue(Format: 1));
        orchestrator.Jobs.Add(new(name, options, static job => job) { Method = job => RunAsync((JobInstance)job) });
        orchestrator.StartChecks.Add(
            new(name, _ => Task.FromResult(EntityKind.FindFault<TState>(orchestrator.Jobs, kind))));

        Task RunAsync(JobInstance job)
        {
            JobKind entities = EntityKind.Find<TState>(job.Setting.Options.Jobs, kind);
            return new ProjectionRunner(job, entities.Name, new Target<TProjection, TState>(job.Setting, entities))
                .RunAsync();
        }
    }

    private sealed class Target<TProjection, TState>(OrchestratorSetting setting, JobKind entities) : IProjectionTarget
        where TProjection : class, IProjection<TState>
    {
        private readonly ICodec<TState> _codec = ((EntityOptions<TState>)entities.Entities!).Codec;

        public Task ApplyAsync(List<StoredState> states, CancellationToken cancel) => CallAsync(
            projection => projection.ApplyAsync(states.ConvertAll(one => one.Decode(entities.Name, _codec)), cancel));

        public Task SweepAsync(long revision, CancellationToken cancel) =>
            CallAsync(projection => projection.SweepAsync(revision, cancel));

        // A scope that lasted as long as the job would keep a DbContext, and all rows that it has ever tracked.
        private async Task CallAsync(Func<TProjection, Task> call)
        {
            await setting.LeaveLoop();
            AsyncServiceScope? scope = setting.Services?.GetService<IServiceScopeFactory>()?.CreateAsyncScope();
            try
            {
                await ScopedCall.RunAsync(scope?.ServiceProvider ?? setting.Services ?? ActorProducer.NoServices, call)
                    .ConfigureAwait(false);
            }
            finally
            {
                if (scope is { } own)
                {
                    await own.DisposeAsync().ConfigureAwait(false);
                }
            }
        }
    }
}

/// <summary>The value of a projection's job.</summary>
internal sealed record ProjectionValue(int Format);
