using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using ActorOrchestrator.Cluster.Owning;
using Google.Protobuf;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Cluster.Tests.Owning;

/// <summary>Goal: what travels arrives whole, and no reply is forgotten. Method: round trips, reflection.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class OwnerCodecTests
{
    private static readonly EtcdKey Binary = new(ByteString.CopyFrom(0, 255, 47));

    [Fact]
    public void Keys_of_any_bytes_and_traces_arrive_unchanged()
    {
        var member = new MemberInfo("m", "", "1", "i", DateTimeOffset.UnixEpoch) { ActorAddress = "akka.tcp://s@h:1" };
        var trace = new ActivityContext(
            ActivityTraceId.CreateRandom(), ActivitySpanId.CreateRandom(), ActivityTraceFlags.Recorded, isRemote: true);
        object[] messages =
        [
            new LeaderIs(new LeaderInfo(member, new FenceToken(Binary, 7, -8))), new TickNow("r") { Trace = trace },
            new TickNow(), new Explanation(WaitReason.Fenced, "\"ü\"", TimeSpan.FromTicks(1), null),
        ];

        Assert.Equal(messages, messages.Select(message => OwnerCodec.Decode(OwnerCodec.Encode(message))));
    }

    [Fact]
    public void Every_reply_of_a_command_that_travels_can_be_read()
    {
        Type[] all = [.. typeof(OrchestratorProtocol).GetNestedTypes(), typeof(OrchestratorStatus)];
        Type[] replies =
        [
            .. from command in all
               from face in command.GetInterfaces()
               where face.IsGenericType && face.GetGenericTypeDefinition() == typeof(ICommand<>)
               where OwnerCodec.WhyLocal(RuntimeHelpers.GetUninitializedObject(command)) is null
               from reply in all.Where(face.GenericTypeArguments[0].IsAssignableFrom)
               where reply != typeof(NotLeader)
               select reply,
        ];

        Assert.Contains(typeof(Resynced), replies);
        Assert.All(replies, reply => Assert.IsType(reply, OwnerCodec.Decode(new(0, reply.Name, [.. "{\"New\":1}"u8]))));
    }

    [Fact]
    public void An_unfenced_reactor_travels_under_the_name_that_release_0_6_0_knows()
    {
        ReadOnlySpan<byte> released = """{"Trees":[{"Reactor":"r","Scope":"Standalone","Phase":"Ready"}]}"""u8;

        var status = (OrchestratorStatus)OwnerCodec.Decode(new(0, nameof(OrchestratorStatus), [.. released]));

        Assert.Equal(ReactorScope.Unfenced, Assert.Single(status.Trees).Scope);
        Assert.Contains("\"Scope\":\"Standalone\"", Encoding.UTF8.GetString([.. OwnerCodec.Encode(status).Body]));
    }

    [Fact]
    public void A_kind_is_never_taken_for_the_name_of_a_type() =>
        Assert.Throws<JsonException>(() => OwnerCodec.Decode(new(0, nameof(Drain), [.. "{}"u8])));
}
