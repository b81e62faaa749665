using ActorOrchestrator.Campaign;
using ActorOrchestrator.Tests.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.Tests.Campaign;

/// <summary>
/// Goal: what the process says of its leadership is true at each read, and who waits for it gets this tenure (E11,
/// E12). Method: tenures that begin, end and are given back, while somebody waits.
/// </summary>
public sealed class LeadershipBoardTests
{
    private readonly LeadershipBoard _board = new();
    private bool _holds = true;

    private ILeadership Leadership => _board;

    [Fact]
    public void E11_It_leads_only_while_the_gate_is_open()
    {
        Assert.False(Leadership.IsLeader);
        Assert.True(Leadership.Tenure.IsCancellationRequested);

        Begin(3);
        Assert.Equal((true, 3), (Leadership.IsLeader, Leadership.Token!.CreateRevision));
        Assert.False(Leadership.Tenure.IsCancellationRequested);

        _holds = false;
        Assert.False(Leadership.IsLeader);
        Assert.Null(Leadership.Token);
    }

    [Fact]
    public void E12_Who_resigns_does_not_lead_while_its_last_groups_are_committed()
    {
        Begin(3);
        CancellationToken tenure = Leadership.Tenure;
        _board.BeginResign();

        Assert.False(Leadership.IsLeader);
        Assert.Null(Leadership.Token);
        Assert.False(tenure.IsCancellationRequested);
        _board.End();
        Assert.True(Leadership.Tenure.IsCancellationRequested);
    }

    [Fact]
    public async Task Listeners_are_told_that_the_tenure_is_over()
    {
        Begin(3);
        var over = new TaskCompletionSource();
        await using CancellationTokenRegistration _ = Leadership.Tenure.Register(over.SetResult);

        _board.End();

        await over.Task;
    }

    [Fact]
    public async Task Who_waits_gets_the_token_of_the_tenure_that_lasts()
    {
        ValueTask<FenceToken> first = Leadership.WaitAsync();
        Assert.False(first.IsCompleted);
        Begin(3);
        Assert.Equal(3, (await first).CreateRevision);
        Assert.Equal(3, (await Leadership.WaitAsync()).CreateRevision);

        _board.End();
        ValueTask<FenceToken> second = Leadership.WaitAsync();
        Assert.False(second.IsCompleted);
        Begin(7);
        Assert.Equal(7, (await second).CreateRevision);
    }

    [Fact]
    public async Task Who_waits_behind_a_closed_gate_waits_for_the_next_tenure_and_can_give_up()
    {
        Begin(3);
        _holds = false;
        using var cancel = new CancellationTokenSource();
        ValueTask<FenceToken> one = Leadership.WaitAsync(cancel.Token);
        ValueTask<FenceToken> other = Leadership.WaitAsync();

        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () => await one);
        _holds = true;
        Begin(7);

        Assert.Equal(7, (await other).CreateRevision);
    }

    [Fact]
    public async Task Who_waits_where_nobody_ever_leads_is_told()
    {
        ValueTask<FenceToken> before = Leadership.WaitAsync();
        _board.NeverLead();

        await Assert.ThrowsAsync<InvalidOperationException>(() => before.AsTask().WaitAsync(Hosts.Long));
        InvalidOperationException told = await Assert.ThrowsAsync<InvalidOperationException>(
            () => Leadership.WaitAsync().AsTask().WaitAsync(Hosts.Long));
        Assert.StartsWith("AO-ORC-0107", told.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_leader_is_who_was_seen_last()
    {
        var leader = new LeaderInfo(new MemberInfo("a", "", "", "", default), new FenceToken(EtcdKey.Of("k"), 3, 4));
        _board.See(leader);
        Assert.Same(leader, Leadership.Leader);
        _board.See(null);
        Assert.Null(Leadership.Leader);
    }

    private void Begin(long revision) => _board.Begin(
        new FenceToken(EtcdKey.Of("/e/1f"), revision, 31), new FenceGate(null, () => _holds),
        () => new(singleThreaded: false, NullLogger.Instance));
}
