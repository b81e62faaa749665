using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: views follow each change, and one that throws harms nobody else (D9).
/// Method: a sum that always works, and one that cannot go down but can be computed anew.
/// </summary>
public sealed class ViewSetTests
{
    private readonly ViewSet _views = new([ViewSlot.Of<Sum>(), ViewSlot.Of<Growing>()]);
    private KeyMap _map = KeyMap.Empty;

    [Fact]
    public void D9_A_view_is_kept_up_to_date_change_by_change()
    {
        Set("a", 3);
        Set("b", 4);
        ImmutableArray<ViewSlot> before = _views.Now;
        Set("a", 5);

        Assert.Equal(9, View<Sum>().Value);
        Assert.Equal(7, ((Sum)before[0].Value).Value);
    }

    [Fact]
    public void D9_A_view_that_throws_is_built_anew_once_and_then_given_up()
    {
        Set("a", 5);
        Set("b", 1);

        Assert.Empty(Set("a", 3)); // It throws, and is computed of what is there now.
        Assert.Equal(4, View<Growing>().Value);

        ViewSlot broken = Assert.Single(Set("a", 2));
        Assert.Equal((typeof(Growing), "It has shrunk."), (broken.Type, broken.Fault));
        Assert.Empty(Set("a", 1)); // Told once.
        Assert.Equal(2, View<Sum>().Value);
    }

    [Fact]
    public void D9_Reading_a_broken_view_throws_and_the_rest_of_the_snapshot_works()
    {
        var stand = new TreeStand(views: [ViewSlot.Of<Sum>(), ViewSlot.Of<Never>()]);
        var state = stand.NewState();
        state.BeginList();
        state.AddPage([App.Number("a", 3, 4)]);
        state.CompleteList(10);

        Snapshot snapshot = state.TakeSnapshot();

        Assert.Equal(3, snapshot.View<Sum>().Value);
        Assert.Contains("AO-STA-2403", Assert.Throws<InvalidOperationException>(snapshot.View<Never>).Message);
        Assert.Contains("AddView<Growing>", Assert.Throws<InvalidOperationException>(snapshot.View<Growing>).Message);
        Assert.Equal(typeof(Never), Assert.Single(state.TakeBrokenViews()).Type);
        Assert.Empty(state.TakeBrokenViews());
    }

    private T View<T>() => (T)_views.Now.Single(slot => slot.Type == typeof(T)).Value;

    private ImmutableArray<ViewSlot> Set(string id, long value)
    {
        KeyState state = App.Number(id, value, 3);
        KeyState? before = _map.Find(state.Key);
        _map = _map.Set(state);
        return _views.Apply(new KeyChange(state.Key, before, state, IsInitial: false), _map);
    }

    private static long Of(KeyState? state) =>
        state is null ? 0 : Codec.Int64.Read(state.Value.Span);

    private sealed record Sum(long Value) : IView<Sum>
    {
        public static Sum Empty { get; } = new(0);

        public Sum Apply(in KeyChange change) => new(Value + Of(change.After) - Of(change.Before));
    }

    private sealed record Growing(long Value) : IView<Growing>
    {
        public static Growing Empty { get; } = new(0);

        public Growing Apply(in KeyChange change) => Of(change.After) >= Of(change.Before)
            ? new(Value + Of(change.After) - Of(change.Before))
            : throw new InvalidOperationException("It has shrunk.");
    }

    private sealed record Never : IView<Never>
    {
        public static Never Empty { get; } = new();

        public Never Apply(in KeyChange change) => throw new InvalidOperationException("Never.");
    }
}
