using ActorOrchestrator.Activations;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys.Json;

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
            var store = new EntityStoreClient(job.Setting.Entities.Inboxes, entities.Name);
            ICodec<TState> codec = ((EntityOptions<TState>)entities.Entities!).Codec;
            var target = new ProjectionTarget<TProjection, TState>(job.Setting, store, codec);
            return new ProjectionRunner(job, store, target).RunAsync();
        }
    }
}

/// <summary>The value of a projection's job.</summary>
internal sealed record ProjectionValue(int Format);
