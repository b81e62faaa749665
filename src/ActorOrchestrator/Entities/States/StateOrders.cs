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
        if (turn.Entry.Header!.Type is EntityOrders.Rewrite)
        {
            Store(turn, Rewritten(codec, turn));
        }
        else
        {
            Import(codec, turn);
        }

        return TurnResult.Handled;
    }

    /// <param name="state">Null to change nothing.</param>
    private static void Store(Turn turn, ByteString? state)
    {
        if (state is not null)
        {
            StoredValues.RequireCheckpointSize(turn.Entity, state, "state");
            turn.State = state;
        }

        turn.Reply = StoredReply.OfOrder(hasChanged: state is not null);
    }

    private static void Import<TState>(ICodec<TState> codec, Turn turn)
    {
        string order = turn.Entry.Header!.Type;
        ImportedState line = order is EntityOrders.Import or EntityOrders.Replace
            ? new ImportedState(LineForm.AsExported, ByteString.CopyFrom(turn.Entry.Body))
            : ImportedState.Decode(turn.Entry.Body);
        ByteString state = line.ToStored(codec);
        if (order is EntityOrders.CheckLine)
        {
            StoredValues.RequireCheckpointSize(turn.Entity, state, "state");
            turn.Reply = StoredReply.OfOrder(hasChanged: false);
        }
        else if (turn.State is null || order is EntityOrders.ReplaceLine or EntityOrders.Replace)
        {
            Store(turn, state);
        }
        else
        {
            bool isSame = AreSame(codec, turn.State, state);
            turn.Reply = isSame ? StoredReply.SameState : StoredReply.OfOrder(hasChanged: false);
        }
    }

    // The stored bytes may have an older version, or another process may have written a set in another order.
    private static bool AreSame<TState>(ICodec<TState> codec, ByteString stored, ByteString imported)
    {
        try
        {
            return stored == imported || codec.Encode(StoredValues.Read(codec, stored, "state")) == imported;
        }
        catch (JobException)
        {
            // The line can be read and the stored state cannot, so the import reports the entity as different.
            return false;
        }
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
