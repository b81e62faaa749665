using ActorOrchestrator.EtcdServer.Grpc;
using static ActorOrchestrator.EtcdServer.Tests.Electing.ElectionWorld;

namespace ActorOrchestrator.EtcdServer.Tests.Electing;

/// <summary>
/// Goal: an observer sees each leader and each of its values, in order, and no candidate (Q6).
/// Method: an observer that was there before, and keys written in one step, so that none could be read in between.
/// </summary>
public sealed class ObserveTests
{
    private readonly ElectionWorld _world = new();

    [Fact]
    public void Q6_an_observer_sees_each_leader_and_each_of_its_values()
    {
        using var leaving = new CancellationTokenSource();
        (Task end, List<LeaderResponse> seen) = _world.Observe(leaving.Token);
        Assert.Empty(seen);

        CampaignResponse won = _world.Call(EtcdMethods.Campaign, Candidacy(10, "one"));
        Task<CampaignResponse> second = _world.Begin(EtcdMethods.Campaign, Candidacy(11, "two"));
        _world.Call(EtcdMethods.Proclaim, new ProclaimRequest { Leader = won.Leader, Value = Bytes("uno") });
        _world.Call(EtcdMethods.Resign, new ResignRequest { Leader = won.Leader });
        _world.Wait(1);

        Assert.Equal(["one 2", "uno 4", "two 5"], seen.Select(Text));
        Assert.True(second.IsCompletedSuccessfully);
        Assert.False(end.IsCompleted);
        _world.Cancel(leaving);
        Assert.True(end.IsCanceled);
        Assert.Equal(0, _world.Services.Watches);
    }

    [Fact]
    public void Q6_leaders_that_have_gone_before_anybody_could_look_are_seen_too()
    {
        (_, List<LeaderResponse> seen) = _world.Observe(CancellationToken.None);

        // Faster than the observer can ask.
        _world.Time.Run(() => Task.WhenAll(
            Write("e/1", "a"), Write("e/2", "b"), Write("e/1", "c"), Write("e/1", null), Write("e/2", "d"),
            Write("e/2", null), Write("e/3", "e"), Write("f/1", "x")));
        _world.Wait(1);

        Assert.Equal(["a", "c", "b", "d", "e"], seen.Select(one => one.Kv.Value.ToStringUtf8()));
    }

    [Fact]
    public void Q6_after_a_compaction_the_present_leader_is_read_anew()
    {
        (Task end, List<LeaderResponse> seen) = _world.Observe(CancellationToken.None);
        _world.Services.WatchesTooLate = 1;

        // The first leader is told at revision 2, and nobody can look at that any more.
        _world.Time.Run(() => Task.WhenAll(
            Write("e/1", "a"), Write("e/1", null), Write("e/2", "b"), Write("e/2", "c"), CompactAsync(4)));
        _world.Wait(1);

        Assert.Equal(["c"], seen.Select(one => one.Kv.Value.ToStringUtf8()));
        Assert.False(end.IsCompleted);
        Assert.Equal(1, _world.Services.Watches);
    }

    private static string Text(LeaderResponse seen) => $"{seen.Kv.Value.ToStringUtf8()} {seen.Header.Revision}";

    private Task<Reply> CompactAsync(long revision) => _world.Services.CallAsync(
        EtcdMethods.Compact, new CompactionRequest { Revision = revision }, ServerCall.Internal).AsTask();

    private Task<Reply> Write(string key, string? value) => value is null
        ? _world.Services.CallAsync(
            EtcdMethods.DeleteRange, new DeleteRangeRequest { Key = Bytes(key) }, ServerCall.Internal).AsTask()
        : _world.Services.CallAsync(
            EtcdMethods.Put, new PutRequest { Key = Bytes(key), Value = Bytes(value) }, ServerCall.Internal)
            .AsTask();
}
