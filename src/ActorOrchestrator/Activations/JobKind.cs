using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Akka.Actor;
using Google.Protobuf;

namespace ActorOrchestrator.Activations;

/// <summary>A kind of jobs that was added.</summary>
/// <param name="Name">Unique in the orchestrator.</param>
/// <param name="Options">For jobs, a <see cref="JobOptions{TValue}"/>.</param>
/// <param name="Bind">Decodes value and checkpoint, and gives the job that users see. It runs users' codecs.</param>
internal sealed record JobKind(string Name, JobOptions Options, Func<IUntypedJob, IJob> Bind)
{
    /// <summary>The actor that the container makes for a job; null if there is none.</summary>
    public Type? Actor { get; init; }

    /// <summary>Makes the actor of a job, if the container does not.</summary>
    public Func<IJob, Props>? Props { get; init; }

    /// <summary>The method that runs a job; null if an actor does.</summary>
    public Func<IJob, Task>? Method { get; init; }

    /// <summary>The codec of the checkpoints, as an <see cref="ICodec{T}"/>; null if the kind has none.</summary>
    public object? Checkpoints { get; init; }

    /// <summary>Whether it has one job, whose id is its name.</summary>
    public bool IsSingleton { get; init; }

    /// <summary>If its jobs are partitions, the <c>EntityOptions</c> of their entities.</summary>
    public object? Entities { get; init; }

    /// <summary>The inbox that all receivers of the kind share; null if each has its own.</summary>
    public JobAddress? SharedInbox { get; init; }

    /// <summary>What is wrong with the options of <see cref="Entities"/>.</summary>
    public ImmutableArray<string> Faults { get; init; } = [];

    /// <summary>Each says why one of its stored types cannot be stored. They run when all options are known.</summary>
    public ImmutableArray<Func<string?>> CodecChecks { get; private init; } = [];

    /// <summary>Says why a command of this type is not for these entities; null if it may be.</summary>
    public Func<Type, string?>? FindMisfit { get; init; }

    public bool IsActor => Actor is not null || Props is not null;

    /// <summary>Whether this process only puts the jobs and sends them messages.</summary>
    public bool IsClient => !IsActor && Method is null;

    public JobKind Storing<T>(ICodec<T> codec) => this with
    {
        CodecChecks = CodecChecks.Add(() =>
            ContractCheck.FindFault(codec) is { } why ? $"{TypeNames.Of(typeof(T))} cannot be stored: {why}." : null),
    };
}

/// <summary>An instance with its value and checkpoint as bytes.</summary>
internal interface IUntypedJob : IJob
{
    /// <summary>The current value, which thereby counts as seen.</summary>
    ByteString ReadValue();

    void Finish();

    /// <summary>Null if nothing had been saved at its start.</summary>
    ByteString? Checkpoint { get; }

    /// <summary>The last one that was stored, by this instance or before it.</summary>
    ByteString? LastCheckpoint { get; }

    Task SaveAsync(ByteString checkpoint);

    /// <param name="checkpoint">Null to keep the stored one.</param>
    /// <param name="changes">Committed with it.</param>
    Task SaveAsync(ByteString? checkpoint, JobChanges changes);

    Task<IDelivery?> ReceiveAsync();
}
