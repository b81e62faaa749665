using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Reactors.Reactor.ReactorProtocol;

namespace ActorOrchestrator.Tests.Reactors.Reactor;

/// <summary>
/// Goal: whatever a reactor does, its tick has one answer, and the tree lives on (L11, T3, T4, T8).
/// Method: reactors that answer, throw and take their time, called by the real loop.
/// </summary>
public sealed class ReactLoopTests
{
    private readonly TreeStand _stand = new();
    private readonly HandPeer _state = new("state");
    private readonly List<Reactor> _made = [];
    private Func<Task> _disposal = () => Task.CompletedTask;
    private Func<TickContext, TickResult> _tick = _ => TickResult.Nothing;

    public ReactLoopTests() => _stand.Carrier.Carry(new ReactLoop(_stand.Carrier, _stand.Spec.Reactor with
    {
        NewReactor = () =>
        {
            _made.Add(new Reactor(this));
            return new(_made[^1]);
        },
    }));

    [Fact]
    public void T8_One_reactor_serves_all_ticks_of_a_tree()
    {
        Assert.Same(TickResult.Nothing, Tick<Ticked>(1).Result);
        Assert.Equal(2, Tick<Ticked>(2).Tick);

        Assert.False(Assert.Single(_made).IsDisposed);
    }

    [Fact]
    public void L11_A_reactor_that_throws_is_replaced()
    {
        _tick = _ => throw new InvalidOperationException("no");
        TickFaulted faulted = Tick<TickFaulted>(1);
        _tick = _ => TickResult.Nothing;
        Tick<Ticked>(2);

        Assert.Equal((1, "AO-REA-2502", "InvalidOperationException: no"), (faulted.Tick, faulted.Code, faulted.Reason));
        Assert.Equal([true, false], _made.Select(reactor => reactor.IsDisposed));
    }

    [Fact]
    public void L11_An_answer_with_holes_is_a_fault_of_the_reactor_and_of_nobody_else()
    {
        TickResult?[] holes =
        [
            null, new TickResult.Continue(default), new TickResult.Finished(default),
            new TickResult.Continue([]) { Effects = default },
            new TickResult.Continue([]) { Effects = [null!] },
        ];
        foreach (TickResult? hole in holes)
        {
            _tick = _ => hole!;
            Assert.Equal("AO-REA-2502", Tick<TickFaulted>(1).Code);
        }
    }

    [Fact]
    public void T4_A_tick_learns_that_its_budget_is_used_up_and_is_not_aborted()
    {
        _tick = context =>
        {
            _stand.Time.Advance(_stand.Context.Options.Advanced.TickBudget - TimeSpan.FromTicks(1));
            Assert.False(context.Budget.IsCancellationRequested);
            _stand.Time.Advance(TimeSpan.FromSeconds(1));
            Assert.True(context.Budget.IsCancellationRequested);
            return TickResult.Nothing;
        };

        Assert.Equal(TimeSpan.FromSeconds(31) - TimeSpan.FromTicks(1), Tick<Ticked>(1).Took);
    }

    [Fact]
    public void When_the_gate_closes_the_reactor_ends_and_a_late_tick_makes_no_other()
    {
        CancellationToken lost = default;
        _tick = context =>
        {
            lost = context.Lost;
            return TickResult.Nothing;
        };
        Tick<Ticked>(1);
        Assert.False(lost.IsCancellationRequested);

        _stand.Permit.Gate.Close();
        Assert.Equal((true, true), (lost.IsCancellationRequested, _made[0].IsDisposed));
        Tick<Ticked>(2);

        Assert.Single(_made);
    }

    [Fact]
    public void A_reactor_that_threw_is_replaced_only_when_its_disposal_is_over_even_if_that_throws()
    {
        _disposal = async () =>
        {
            await Task.Delay(TimeSpan.FromSeconds(5), _stand.Time).ConfigureAwait(false);
            throw new IOException("not closed");
        };
        _tick = _ => throw new InvalidOperationException("no");
        Tick<TickFaulted>(1);
        _tick = _ => TickResult.Nothing;

        _stand.Carrier.Tell(new Tick(App.At(7), new TickContext(2, TickReasons.Timer, default), []), _state);
        Assert.Single(_made);
        _stand.Time.Advance(TimeSpan.FromSeconds(5));

        Assert.Equal(2, _state.Expect<Ticked>().Tick);
        Assert.Single(_stand.Log.Of(2507));
    }

    private T Tick<T>(long number)
    {
        _stand.Carrier.Tell(new Tick(App.At(7), new TickContext(number, TickReasons.Timer, default), []), _state);
        return _state.Expect<T>();
    }

    private sealed class Reactor(ReactLoopTests test) : IReactor, IAsyncDisposable
    {
        public bool IsDisposed { get; private set; }

        public TickResult Tick(Snapshot snapshot, TickContext context) => test._tick(context);

        public async ValueTask DisposeAsync()
        {
            await test._disposal().ConfigureAwait(false);
            IsDisposed = true;
        }
    }
}
