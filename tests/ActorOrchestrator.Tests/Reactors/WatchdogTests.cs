using ActorOrchestrator.Reactors;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Tests.Reactors;

/// <summary>
/// Goal: only a single call that outlasts its budget counts as hung, and an idle tree has no timer.
/// Method: calls that stay open while virtual time moves.
/// </summary>
public sealed class WatchdogTests
{
    private static readonly TimeSpan Budget = TimeSpan.FromSeconds(30);

    private readonly VirtualTime _time = new();
    private readonly List<string> _hangs = [];
    private readonly Watchdog _watchdog;

    public WatchdogTests() => _watchdog = new Watchdog(_time, _hangs.Add);

    [Fact]
    public void Calls_that_use_their_whole_budget_one_after_the_other_do_not_hang()
    {
        for (int call = 0; call < 5; call++)
        {
            using Watchdog.Call watched = _watchdog.Enter("a tick", Budget);
            _time.Advance(Budget + (Watchdog.Grace / 2));
        }

        _time.Advance(Budget * 2);

        Assert.Empty(_hangs);
        Assert.Equal(0, _time.PendingTimers);
    }

    [Fact]
    public void A_call_that_hangs_is_reported_once_while_others_come_and_go()
    {
        using Watchdog.Call hung = _watchdog.Enter("a patch", Budget);
        for (int second = 0; second < 100; second++)
        {
            using Watchdog.Call other = _watchdog.Enter("a tick", Budget);
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(["a patch has not returned for 31 s, and TickBudget is over"], _hangs);
    }

    [Fact]
    public void In_a_hurry_an_open_call_has_only_the_grace()
    {
        using Watchdog.Call call = _watchdog.Enter("a tick", Budget);
        _time.Advance(TimeSpan.FromSeconds(5));

        _watchdog.Hurry();
        _time.Advance(Watchdog.Grace);

        Assert.Equal(["a tick has not returned for 6 s, and ResignDrain is over"], _hangs);
    }
}
