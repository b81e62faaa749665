using System.Globalization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Entities.Typed;
using ActorOrchestrator.Jobs.Ownership;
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
            select new EntityCallClient(started.Setting, added, timeout: TimeSpan.Zero);
        return clients.FirstOrDefault() ?? throw new InvalidOperationException(
            $"No orchestrator that has started has the entities \"{kind}\". Call AddEntities or AddEntityClient.");
    }

    /// <param name="name">Null for the only kind with this state.</param>
    /// <exception cref="JobException">This process has not added exactly one such kind.</exception>
    public static JobKind Find<TState>(List<JobKind> kinds, string? name) =>
        Matching<TState>(kinds, name) is [var only]
            ? only
            : throw new JobException("AO-JOB-0301", FindFault<TState>(kinds, name)!);

    /// <returns>Null if <see cref="Find"/> succeeds.</returns>
    public static string? FindFault<TState>(List<JobKind> kinds, string? name)
    {
        string state = TypeNames.Of(typeof(TState));
        return Matching<TState>(kinds, name) switch
        {
            [_] => null,
            [] => $"This process has no entities with the state {state}{(name is null ? "" : $" called {name}")}. Add "
                + "them with AddEntities or AddEntityClient.",
            var several => $"Several kinds of entities have the state {state}: "
                + $"{ListText.Of(several.Select(kind => kind.Name))}. Pass the name of one as kind.",
        };
    }

    /// <param name="actor">Null unless an actor has the handlers.</param>
    /// <param name="activate">Null if the process only calls the entities.</param>
    public static OrchestratorOptions AddTo<TState>(
        OrchestratorOptions orchestrator, string kind, Action<EntityOptions<TState>>? configure,
        Func<EntityBehavior<TState>, IEntityInstance>? activate, Type? actor = null)
    {
        ArgumentNullException.ThrowIfNull(orchestrator);
        ArgumentNullException.ThrowIfNull(kind);
        var options = new EntityOptions<TState>(orchestrator.Json);
        configure?.Invoke(options);
        options.Jobs.Codec = new CheckedJson<PartitionValue>();
        options.Jobs.Lifetime = JobLifetime.Continuous;
        var type = new EntityType<TState>(kind, options.Codec);
        JobKind added = new JobKind(kind, options.Jobs, static job => job)
        {
            Entities = options,
            SharedInbox = EntityInboxKeys.AddressOf(kind),
            Faults = [.. options.FindFaults()],
            FindMisfit = type.Contracts.FindMisfit,
        }.Storing(options.Codec);
        if (activate is not null && added.Faults.IsEmpty)
        {
            added = added with { Method = job => RunAsync((JobInstance)job) };
            for (int number = 0; number < options.Partitions; number++)
            {
                options.Jobs.Declare(number.ToString(CultureInfo.InvariantCulture), new PartitionValue(number));
            }
        }

        if (actor is not null)
        {
            orchestrator.StartChecks.Add(new(kind, setting => HandlerCheck.FindFaultAsync(setting, type, actor)));
        }

        orchestrator.Jobs.Add(added);
        return orchestrator;

        Task RunAsync(JobInstance job)
        {
            var owner = new LoopJob(job);
            var spec = new PartitionSpec(owner, options.Partitions, options.Jobs)
            {
                MaxActive = options.MaxActive / options.Partitions,
                IdleTimeout = options.IdleTimeout,
                InboxLimit = options.InboxLimit,
                Activate = (id, abandoned) => activate!(new EntityBehavior<TState>(job.Setting, type, id, abandoned)),
                StoreState = turn => StateOrders.HandleAsync(job.Setting, type.Codec, turn),
            };
            return owner.RunAsync(spec);
        }
    }

    private static List<JobKind> Matching<TState>(List<JobKind> kinds, string? name) => kinds.FindAll(kind =>
        kind.Entities is EntityOptions<TState> && kind.Name.Equals(name ?? kind.Name, StringComparison.Ordinal));
}

/// <summary>The value of a partition's job. Its own type keeps the kind from <see cref="IJobs{TValue}"/>.</summary>
internal sealed record PartitionValue(int Partition);
