using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Testing.Clusters;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Reactors.Commands;

/// <summary>
/// Goal: an input with a codec reaches the leader from a follower at most once, and a refused one never.
/// Method: a simulated leader, and a follower whose codecs differ as those of another version would.
/// </summary>
public sealed class InputTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private readonly List<object> _heard = [];

    [Fact]
    public Task An_input_reaches_the_leader_and_not_its_successor() => RunAsync(["tea"], async (_, leader, other) =>
    {
        Assert.IsType<InputAccepted>(await other.AskAsync(new SendInput("tea")));
        await leader.AskAsync(new Resign("test"));
    });

    [Theory]
    [InlineData('c', "AO-ORC-0101", "o.AddInput<T>")]
    [InlineData(true, "AO-ORC-0110", "is unknown to the leader")]
    [InlineData(0.5, "AO-ORC-0110", "cannot be read by the leader")]
    [InlineData((DayOfWeek)9, "AO-ORC-0110", "cannot be encoded")]
    public Task A_refusal_says_why(object input, string code, string why) => RunAsync([], async (_, _, other) =>
    {
        var refused = Assert.IsType<Refused>(await other.AskAsync(new SendInput(input)));
        Assert.Equal(code, refused.Code);
        Assert.Contains(why, refused.Message, StringComparison.Ordinal);
    });

    [Fact]
    public Task The_size_limit_is_inclusive()
    {
        string largest = new('x', Limits.InputBytes);
        return RunAsync([largest], async (_, _, other) =>
        {
            Assert.IsType<InputAccepted>(await other.AskAsync(new SendInput(largest)));
            Assert.Equal("AO-ORC-0110", await RefusalAsync(other, largest + "x"));
        });
    }

    [Fact]
    public Task A_full_inbox_refuses() => RunAsync([], async (_, leader, other) =>
    {
        await leader.AskAsync(new PauseTicks());
        for (int i = 0; i < Limits.InputsWaiting; i++)
        {
            await leader.AskAsync(new SendInput(i));
        }

        Assert.Equal("AO-ORC-0102", await RefusalAsync(other, "tea"));
    });

    [Fact]
    public Task A_leader_that_wakes_up_drops_a_withdrawn_input() => RunAsync([], async (cluster, leader, other) =>
    {
        await cluster.PauseAsync(leader);
        Assert.Equal("AO-ORC-0109", await RefusalAsync(other, "tea"));
        await cluster.ResumeAsync(leader);
    });

    [Fact]
    public Task A_lost_answer_is_not_a_refusal() => RunAsync(["tea"], async (cluster, leader, other) =>
    {
        await cluster.PauseAsync(leader);
        Task<IInputReply> reply = other.Send(new SendInput("tea"));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        await cluster.IsolateAsync(other);
        await cluster.ResumeAsync(leader);
        await cluster.RunUntilAsync(() => reply.IsCompleted);
        Assert.IsType<InputOutcomeUnknown>(await reply);
    });

    [Fact]
    public void A_stored_write_keeps_its_form() => Assert.Equal(
        """{"Key":"AQ==","Value":"Ag==","Template":"t","IsDelete":false,"Expected":null,"Lease":null}""",
        OrderCodec.BytesOf(OrderCodec.Orders, new KeyOrder([1], [2], "t")).ToStringUtf8());

    private static async Task<string> RefusalAsync(TestMember member, string input) =>
        Assert.IsType<Refused>(await member.AskAsync(new SendInput(input))).Code;

    private async Task RunAsync(object[] delivered, Func<TestCluster, TestMember, TestMember, Task> act)
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1, configure: o =>
        {
            (o.SessionTtl, o.Advanced.AskTimeout) = (Minute, TimeSpan.FromSeconds(10));
            o.AddReactor(
                "r", App.Prefix, () => new Listener(_heard), configure: r => r.Advanced.IdleTickInterval = Minute)
                .AddInput("text", Codec.Utf8).AddInput("number", Codec.Int64);
        });
        TestMember leader = await cluster.LeaderAsync();
        TestMember other = await cluster.AddMemberAsync(o =>
        {
            o.Inputs.RemoveAt(1);
            o.AddInput("number", Codec.Double).AddInput("flag", Codec.Boolean).AddInput("day", Codec.Enum<DayOfWeek>());
        });
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));

        await act(cluster, leader, other);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(5));

        Assert.Equal(delivered, _heard);
        Assert.Empty(leader.Faults);
    }

    private sealed class Listener(List<object> heard) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            heard.AddRange(context.Inputs);
            return TickResult.Nothing;
        }
    }
}
