using System.Globalization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.Messaging;

namespace ActorOrchestrator.Entities;

/// <summary>Turns a kind of entities into a kind of declared jobs, which are its partitions.</summary>
internal static class EntityKind
{
    /// <returns>Why this process must not declare the partitions; null if it may, or if they are other jobs.</returns>
    public static Task<string?> FindConflictAsync(OrchestratorSetting setting, JobKind kind) => kind.Entities is null
        ? Task.FromResult<string?>(null)
        : PartitionReader.FindConflictAsync(setting, kind.Name, kind.Options.Declared.Count);

    /// <summary>For a sender that only enqueues, and so need not know the type of the state.</summary>
    /// <exception cref="InvalidOperationException">No orchestrator that has started has the kind.</exception>
    public static EntityCallClient ClientOf(
        IEnumerable<(OrchestratorSetting Setting, MessageSender Sender)> orchestrators, string kind)
    {
        IEnumerable<EntityCallClient> clients =
            from started in orchestrators
            from added in started.Setting.Options.Jobs
            where added.Entities is not null && kind.Equals(added.Name, StringComparison.Ordinal)
            select new EntityCallClient(started.Setting, started.Sender, added, timeout: TimeSpan.Zero);
        return clients.FirstOrDefault() ?? throw new InvalidOperationException(
            $"No orchestrator that has started has the entities \"{kind}\". Call AddEntities or AddEntityClient.");
    }

    /// <param name="activate">Null if the process only calls the entities.</param>
    public static OrchestratorOptions AddTo<TState>(
        OrchestratorOptions orchestrator, string kind, Action<EntityOptions<TState>>? configure,
        Func<EntityBehavior<TState>, IEntityInstance>? activate)
    {
        ArgumentNullException.ThrowIfNull(orchestrator);
        ArgumentNullException.ThrowIfNull(kind);
        var options = new EntityOptions<TState>();
        configure?.Invoke(options);
        options.Jobs.Codec = new CheckedJson<PartitionValue>();
        options.Jobs.Lifetime = JobLifetime.Continuous;
        var added = new JobKind(kind, options.Jobs, static job => job)
        {
            Entities = options,
            Faults = [.. options.FindFaults()],
        };
        if (activate is not null && added.Faults.IsEmpty)
        {
            added = added with { Method = job => RunAsync((JobInstance)job) };
            for (int number = 0; number < options.Partitions; number++)
            {
                options.Jobs.Declare(number.ToString(CultureInfo.InvariantCulture), new PartitionValue(number));
            }
        }

        orchestrator.Jobs.Add(added);
        return orchestrator;

        Task RunAsync(JobInstance job)
        {
            var context = new PartitionContext(job, options.Partitions, options.Jobs)
            {
                MaxActive = options.MaxActive / options.Partitions,
                IdleTimeout = options.IdleTimeout,
                InboxLimit = options.InboxLimit,
                Activate = (id, abandoned) =>
                    activate!(new EntityBehavior<TState>(job.Setting, kind, id, options.Codec, abandoned)),
            };
            return new Partition(context).RunAsync();
        }
    }
}

/// <summary>The value of a partition's job. Its own type keeps the kind from <see cref="IJobs{TValue}"/>.</summary>
internal sealed record PartitionValue(int Partition);
