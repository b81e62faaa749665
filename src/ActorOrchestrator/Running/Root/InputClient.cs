using System.Buffers;
using ActorOrchestrator.Api.Commands;
using ActorOrchestrator.Api.Options;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Running.Loops;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Running.Root;

/// <summary>Forwards an input to the leader as an order, and tells the sender the outcome.</summary>
internal sealed class InputClient(OrderClient orders, IPeer loop)
{
    public async Task SendAsync(object input, InputCodec codec, ReactorRegistration reactor, IPeer asker)
    {
        var bytes = new ArrayBufferWriter<byte>();
        IInputReply reply;
        try
        {
            reply = Encode(input, codec, bytes) ?? ReplyOf(
                await orders.SendInputAsync(codec.Name, bytes.WrittenSpan.ToArray(), reactor).ConfigureAwait(false));
        }
        catch (Exception failure)
        {
            var told = StoreFailure.Of(failure);
            reply = new Refused(told.Code, told.Text);
        }

        asker.Tell(reply, loop);
    }

    private static Refused? Encode(object input, InputCodec codec, ArrayBufferWriter<byte> to)
    {
        try
        {
            codec.Write(input, to);
            return to.WrittenCount > Limits.InputBytes
                ? Refusals.BadInput(codec.Name, $"has {to.WrittenCount} bytes. Allowed: up to {Limits.InputBytes}.")
                : null;
        }
        catch (Exception fault)
        {
            return Refusals.BadInput(codec.Name, $"cannot be encoded: {fault.Message}");
        }
    }

    private static IInputReply ReplyOf(GroupOutcome outcome) => WriteGroup.ResultOf(outcome) switch
    {
        WriteResult.Refused refused => new Refused(refused.Code, refused.Message),
        WriteResult.Unknown unknown => new InputOutcomeUnknown(unknown.Code, unknown.Message),
        _ => new InputAccepted(),
    };
}
