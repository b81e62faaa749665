using Google.Protobuf;

namespace ActorOrchestrator.Api.Jobs;

/// <summary>A kind of jobs that was added, or a leader's actor.</summary>
/// <param name="Name">Unique in the orchestrator.</param>
/// <param name="Options">For jobs, a <see cref="JobOptions{TValue}"/>.</param>
/// <param name="Bind">Decodes value and checkpoint, and gives the job that users see. It runs users' codecs.</param>
internal sealed record JobKind(string Name, JobOptions Options, Func<IUntypedJob, IJob> Bind)
{
    /// <summary>The actor that runs a job; null if a method does.</summary>
    public Type? Actor { get; init; }

    /// <summary>The method that runs a job; null if an actor does.</summary>
    public Func<IJob, Task>? Method { get; init; }
}

/// <summary>An instance with its value and checkpoint as bytes.</summary>
internal interface IUntypedJob : IJob
{
    /// <summary>The current value, which thereby counts as seen.</summary>
    ByteString ReadValue();

    void Finish();

    /// <summary>Null if nothing had been saved at its start.</summary>
    ByteString? Checkpoint { get; }

    Task SaveAsync(ByteString checkpoint);
}
