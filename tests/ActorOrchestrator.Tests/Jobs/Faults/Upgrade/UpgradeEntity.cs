namespace ActorOrchestrator.Tests.Jobs.Faults.Upgrade;

/// <summary>An entity that forwards each item to the job of the same id, and counts its calls.</summary>
/// <remarks>A handler may run again, so it cannot record anything itself. But what it sends is part of its commit, so
/// the job receives an item exactly as often as the entity has applied it.</remarks>
internal sealed class UpgradeEntity : EntityActor<CallCount>
{
    public const string Kind = "forwarders";
    public const int Partitions = 2;

    public UpgradeEntity(Witness witness)
        : base(new CallCount(0))
    {
        On((ForwardCommand command) => Send(UpgradeNode.Kind, Id, command.Item));
        On((ForwardCall call) =>
        {
            State = new CallCount(State.Calls + 1);
            Send(UpgradeNode.Kind, Id, call.Item);
            return new Receipt(State.Calls, witness.Process);
        });
    }
}

internal sealed record CallCount(long Calls);

internal sealed record ForwardCommand(Item Item) : IEntityCommand<CallCount>;

internal sealed record ForwardCall(Item Item) : IEntityCommand<CallCount, Receipt>;

/// <param name="Calls">The entity's calls so far, with this one.</param>
/// <param name="Owner">The process that has handled the call.</param>
internal sealed record Receipt(long Calls, string Owner);
