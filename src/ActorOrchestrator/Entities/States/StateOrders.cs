using System.Globalization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.States;

/// <summary>Carries out the orders that store a state without the entity's actor.</summary>
internal static class StateOrders
{
    /// <inheritdoc cref="IEntityInstance.HandleAsync"/>
    public static async Task<TurnResult> HandleAsync<TState>(
        OrchestratorSetting setting, ICodec<TState> codec, Turn turn)
    {
        // The codec and the upgrades are the application's code.
        await setting.LeaveLoop();
        ByteString? state =
            turn.Entry.Header!.Type is EntityOrders.Rewrite ? Rewritten(codec, turn) : Imported(codec, turn);
        if (state is not null)
        {
            StoredValues.RequireCheckpointSize(turn.Entity, state, "state");
            turn.State = state;
        }

        turn.Reply = StoredReply.OfOrder(hasChanged: state is not null);
        return TurnResult.Handled;
    }

    private static ByteString? Imported<TState>(ICodec<TState> codec, Turn turn)
    {
        var state = ByteString.CopyFrom(turn.Entry.Body);
        _ = StoredValues.Read(codec, state, "imported state");
        return turn.State is null || turn.Entry.Header!.Type is EntityOrders.Replace ? state : null;
    }

    private static ByteString? Rewritten<TState>(ICodec<TState> codec, Turn turn)
    {
        int wanted = int.Parse(turn.Entry.Body, CultureInfo.InvariantCulture);
        int own = (codec as CheckedJson<TState>)?.Versions.Written ?? 1;
        if (own != wanted)
        {
            throw new JobException(
                "AO-JOB-0303", $"Its process stores version {own}, and not {wanted}. Finish the deploy first.");
        }

        return turn.State is not { } stored || JsonVersions.VersionOf(stored.Span, out _) == own
            ? null
            : StoredValues.Merge(codec, stored, codec.Encode(StoredValues.Read(codec, stored, "state")));
    }
}
