namespace ActorOrchestrator.Interop.Tests.Chaos;

/// <summary>
/// Goal: that of <see cref="WatchAndWriteContract"/>, also when the connections fail and the server does not.
/// Method: the same load; the proxy breaks one thing again and again.
/// </summary>
public abstract class BrokenConnectionContract : WatchAndWriteContract
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task All_connections_are_cut(bool reset) => RunAsync((_, proxy, _) =>
    {
        proxy.Cut(reset);
        return Task.CompletedTask;
    });

    [Fact]
    public Task Connections_are_cut_in_the_middle_of_answers() => RunAsync(async (_, proxy, load) =>
    {
        // Whose connection it is, that of the puts or that of the watches, is left to chance.
        await RealTime.Expect(proxy.Down.CutAfter(777), "the cut on the way down");
        await load.MoreAsync(10, Fate.Acknowledged);
        await RealTime.Expect(proxy.Up.CutAfter(333), "the cut on the way up");
    });

    [Fact]
    public Task Connections_are_cut_and_new_ones_refused_for_a_while() => RunAsync(async (_, proxy, load) =>
    {
        proxy.Refuse();
        proxy.Cut();
        await load.MoreAsync(Writers, Fate.NotApplied);
        proxy.Accept();
    });

    [Fact]
    public Task One_direction_is_mute_for_a_while() => RunAsync(async (_, proxy, load) =>
    {
        proxy.Down.Pause();
        await load.MoreAsync(Writers, Fate.Ambiguous);
        proxy.Down.Resume();
        await load.MoreAsync(1, Fate.Acknowledged);
        proxy.Up.Pause();
        await load.MoreAsync(Writers, Fate.Ambiguous);
        proxy.Up.Resume();
    });

    [Fact]
    public Task All_is_late_and_comes_byte_by_byte() => RunAsync(async (_, proxy, load) =>
    {
        (proxy.Up.SplitWrites, proxy.Down.SplitWrites) = (true, true);
        (proxy.Up.Delay, proxy.Down.Delay) = (TimeSpan.FromMilliseconds(3), TimeSpan.FromMilliseconds(5));
        await load.MoreAsync(50, Fate.Acknowledged);
        (proxy.Up.SplitWrites, proxy.Down.SplitWrites) = (false, false);
        (proxy.Up.Delay, proxy.Down.Delay) = (TimeSpan.Zero, TimeSpan.Zero);
    });
}
