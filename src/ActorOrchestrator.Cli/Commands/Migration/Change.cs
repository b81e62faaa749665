using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Something that the leader is asked for.</summary>
/// <param name="Command">What it gets.</param>
/// <param name="Subject">What changes, such as <c>source s1</c>.</param>
/// <param name="Effect">How, as a sentence that goes on from the subject: <c>is removed</c>.</param>
internal sealed record Change(MigrationCommand Command, string Subject, string Effect)
{
    /// <summary>Whether it stops, moves, unlocks or removes something: then a person confirms it.</summary>
    public bool Asks { get; init; }

    /// <summary>What its effect still waits for, a sentence; null when it is there. Without it the effect is there when
    /// the leader has answered, and its operation has ended.</summary>
    public Func<MigrationPicture, string?> WaitsFor { get; init; } = _ => null;
}
