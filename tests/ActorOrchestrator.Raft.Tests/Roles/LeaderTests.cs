namespace ActorOrchestrator.Raft.Tests;

/// <summary>
/// Goal: what a leader counts, and the limits of what it takes and sends.
/// Method: a leader of three whose followers are played by the test.
/// </summary>
public sealed class LeaderTests
{
    private static readonly RaftConfig Config = new() { Id = 1 };

    [Fact]
    public void An_entry_counts_at_home_only_when_it_is_saved()
    {
        var leader = TestNode.LeaderOf(Config, 1, 2, 3);
        leader.Accept(2, 2);
        leader.Work();
        leader.Node.Propose(new byte[1]);
        Ready ready = leader.Node.Ready();

        leader.Accept(2, 3);
        Assert.Equal(2, leader.Node.Commit);

        leader.Save(ready);
        leader.Node.Advance(ready);
        Assert.Equal(3, leader.Node.Commit);
    }

    [Theory]
    [InlineData(40, 0)]
    [InlineData(2, 1)]
    public void A_member_that_has_committed_what_the_leader_lacks_counts_for_nothing(long index, long term)
    {
        var leader = TestNode.LeaderOf(Config, 1, 2, 3);
        Assert.Equal(StepResult.Ok, leader.Node.ReadIndex(7));
        long read = leader.Work().Last(sent => sent.Kind is MessageKind.Heartbeat).Context;

        StepResult[] results =
        [
            leader.Node.Step(new Message(MessageKind.AppendAnswer, 2, 1, 2) { Index = index, LogTerm = term }),
            leader.Node.Step(new Message(MessageKind.HeartbeatAnswer, 2, 1, 2) { Context = read }),
            leader.Node.Step(new Message(MessageKind.ReadIndex, 2, 1, 0) { Context = 8 }),
        ];

        Assert.All(results, result => Assert.Equal(StepResult.Diverged, result));
        Assert.Equal(1, leader.Node.Commit);
        Assert.True(leader.Node.Ready().ReadStates.IsEmpty);
    }

    [Fact]
    public void A_diverged_member_counts_again_when_it_returns_with_the_leaders_log()
    {
        var leader = TestNode.LeaderOf(Config, 1, 2, 3);
        leader.Accept(2, 40);
        leader.Node.Step(new Message(MessageKind.HeartbeatAnswer, 2, 1, 2));
        Assert.Contains(leader.Work(), sent => sent is { Kind: MessageKind.Append, To: 2 });

        leader.Accept(2, 2);

        Assert.Equal(2, leader.Node.Commit);
    }

    [Fact]
    public void An_entry_that_was_advanced_without_its_flush_counts_when_that_is_reported()
    {
        var leader = TestNode.LeaderOf(Config, 1, 2, 3);
        leader.Accept(2, 2);
        leader.Work();
        leader.Node.Propose(new byte[1]);
        Ready ready = leader.Node.Ready();
        leader.Save(ready);

        leader.Node.Advance(ready, isFlushed: false);
        leader.Accept(2, 3);
        leader.Node.ReportFlushed(term: 1, index: 3);
        Assert.Equal(2, leader.Node.Commit);

        leader.Node.ReportFlushed(term: 2, index: 3);
        Assert.Equal(3, leader.Node.Commit);
    }

    [Fact]
    public void What_others_have_saved_is_committed_but_applied_only_when_it_is_saved_at_home_too()
    {
        var leader = TestNode.LeaderOf(Config, 1, 2, 3);
        leader.Node.Propose(new byte[1]);
        Ready ready = leader.Node.Ready();
        leader.Accept(2, 3);
        leader.Accept(3, 3);

        Assert.Equal(3, leader.Node.Commit);
        Assert.True(ready.CommittedEntries.IsEmpty);

        leader.Save(ready);
        leader.Node.Advance(ready);
        Assert.Equal([2, 3], leader.Node.Ready().CommittedEntries.ToArray().Select(entry => entry.Index));
    }

    [Fact]
    public void Entries_of_earlier_terms_are_not_committed_by_counting()
    {
        var leader = new TestNode(Config, 1, 2, 3);
        leader.Disk.Append([new Entry(1, 2, EntryKind.Data, default)]);
        var node = new RaftNode(Config with { PreVote = false }, leader.Disk);
        node.Campaign();
        node.Step(new Message(MessageKind.VoteAnswer, 2, 1, 2));

        node.Step(new Message(MessageKind.AppendAnswer, 2, 1, 2) { Index = 2 });
        node.Step(new Message(MessageKind.AppendAnswer, 3, 1, 2) { Index = 2 });
        Assert.Equal(1, node.Commit);

        node.Step(new Message(MessageKind.AppendAnswer, 2, 1, 2) { Index = 3 });
        node.Step(new Message(MessageKind.AppendAnswer, 3, 1, 2) { Index = 3 });
        Assert.Equal(3, node.Commit);
    }

    [Fact]
    public void Proposals_over_the_limit_of_uncommitted_bytes_wait_for_a_commit()
    {
        var leader = TestNode.LeaderOf(Config with { MaxUncommittedBytes = 100 }, 1, 2, 3);

        Assert.Equal(StepResult.Ok, leader.Node.Propose(new byte[500]));
        Assert.Equal(StepResult.TooMuchUncommitted, leader.Node.Propose(new byte[1]));
        leader.Work();
        leader.Accept(2, 3);

        Assert.Equal(0, leader.Node.Status().UncommittedBytes);
        Assert.Equal(StepResult.Ok, leader.Node.Propose([new byte[26], new byte[26]]));
        Assert.Equal(StepResult.TooMuchUncommitted, leader.Node.Propose(default(ReadOnlyMemory<byte>)));
        Assert.Equal(5, leader.Node.Status().LastIndex);
    }

    [Fact]
    public void The_window_of_bytes_holds_entries_back()
    {
        var leader = TestNode.LeaderOf(
            Config with { MaxSizePerMessage = 100, MaxInflightBytes = 250 }, 1, 2, 3);
        leader.Accept(2, 2);
        leader.Work();
        for (int i = 0; i < 10; i++)
        {
            leader.Node.Propose(new byte[76]);
        }

        List<Message> sent = leader.Work();

        Assert.Equal([3, 4, 5], sent.Where(message => message.To == 2).Select(m => m.Entries.Span[0].Index));
        PeerStatus peer = leader.Node.Status().Peers[1];
        Assert.Equal((3, 300, true), (peer.InflightMessages, peer.InflightBytes, peer.IsPaused));

        leader.Accept(2, 4);
        sent = leader.Work();
        Assert.Equal([6, 7], sent.Where(message => message.To == 2).Select(m => m.Entries.Span[0].Index));
    }

    [Fact]
    public void A_message_keeps_its_entries_when_the_log_changes()
    {
        var leader = TestNode.LeaderOf(Config, 1, 2, 3);
        leader.Accept(2, 2);
        leader.Work();
        leader.Node.Propose(new byte[1]);
        Message sent = leader.Work().Single(message => message.To == 2);

        leader.Node.Step(new Message(MessageKind.Append, 3, 1, 9)
        {
            Index = 2,
            LogTerm = 2,
            Entries = new[] { new Entry(9, 3, EntryKind.Data, default) },
        });
        leader.Work();

        Assert.Equal((2, 3), (sent.Entries.Span[0].Term, sent.Entries.Span[0].Index));
        Assert.Equal(9, leader.Disk.TermAt(3));
    }

    [Fact]
    public void Two_leaders_in_one_term_stop_the_node()
    {
        var leader = TestNode.LeaderOf(Config, 1, 2, 3);
        var follower = new TestNode(Config, 1, 2, 3);
        follower.Node.Step(new Message(MessageKind.Heartbeat, 2, 1, 2));

        Assert.Throws<RaftViolationException>(() => leader.Node.Step(new Message(MessageKind.Heartbeat, 2, 1, 2)));
        Assert.Throws<RaftViolationException>(() => follower.Node.Step(new Message(MessageKind.Heartbeat, 3, 1, 2)));
    }
}
