using ActorOrchestrator.Cluster.Owning;

namespace ActorOrchestrator.Cluster.Tests.Owning;

/// <summary>Goal: commands keep their order, are sent once, and end in time. Method: times by hand.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class OwnerQueueTests
{
    private readonly OwnerQueue<char> _queue = new(4, TimeSpan.FromSeconds(30));

    [Fact]
    public void One_command_goes_alone_until_the_leader_takes_one()
    {
        Add("abc");
        Assert.Equal(["a", ""], [Send(), Send()]);

        _queue.TurnedAway(1);
        Assert.Equal("", Send());
        _queue.Tick(TimeSpan.Zero);
        Assert.Equal("a", Send());

        Assert.True(_queue.TryAnswer(1, out _));
        Assert.Equal("bc", Send());
    }

    [Fact]
    public void A_new_leader_gets_reads_and_what_was_turned_away_but_nothing_that_may_have_been_executed()
    {
        Add("a");
        Send();
        _queue.TryAnswer(1, out _);
        Add("bRd");
        Send();

        _queue.TurnedAway(4);
        _queue.LeaderChanged(TimeSpan.FromSeconds(1));
        Assert.Empty(_queue.Tick(TimeSpan.FromSeconds(2)));
        Assert.Equal("R", Send());
        _queue.TryAnswer(3, out _);

        Assert.Equal("d", Send());
        Assert.Equal([('b', true)], _queue.Tick(TimeSpan.FromSeconds(3)));
        Assert.False(_queue.TryAnswer(2, out _));
    }

    [Fact]
    public void A_late_answer_of_the_former_leader_does_not_vouch_for_the_new_one()
    {
        Add("abc");
        Send();

        _queue.LeaderChanged(TimeSpan.Zero);
        Assert.True(_queue.TryAnswer(1, out _));

        Assert.Equal("b", Send());
    }

    [Fact]
    public void Sent_commands_count_against_the_size_and_all_expire()
    {
        Add("abcd");
        Send();

        Assert.False(_queue.TryAdd('e', onlyReads: false, TimeSpan.Zero));
        Assert.Equal([('a', true), ('b', false), ('c', false), ('d', false)], _queue.Tick(TimeSpan.FromSeconds(30)));
        Assert.Equal(0, _queue.Count);
    }

    // Capitals only read.
    private void Add(string commands) =>
        Assert.All(commands, command => Assert.True(_queue.TryAdd(command, char.IsUpper(command), TimeSpan.Zero)));

    private string Send() => string.Concat(_queue.Send().Select(due => due.Item));
}
