using System.Threading.Channels;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Dashboard.Tests.Reading;

/// <summary>
/// Goal: the cluster is polled once for all callers, not at all without any, and a command is followed by a new look.
/// Method: the test ends each look by hand and gives it a number; the time since the last request is the test's too.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class ClusterObserverTests : IAsyncLifetime
{
    private readonly Channel<TaskCompletionSource<long>> _begun = Channel.CreateUnbounded<TaskCompletionSource<long>>();
    private readonly CancellationTokenSource _stop = new();
    private readonly Clock _clock = new();
    private readonly ClusterObserver _observer;
    private Task _running = Task.CompletedTask;

    public ClusterObserverTests() => _observer = new ClusterObserver(_clock, isAlwaysPolling: false);

    public Task InitializeAsync()
    {
        _running = _observer.RunAsync(
            async (before, stop) =>
            {
                var number = new TaskCompletionSource<long>();
                _begun.Writer.TryWrite(number);
                return (before with { Revision = await number.Task.WaitAsync(stop), Pause = TimeSpan.Zero }, []);
            },
            _stop.Token);
        return Task.CompletedTask;
    }

    public async Task DisposeAsync()
    {
        await _stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _running);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _observer.LookAsync(default));
    }

    [Fact]
    public async Task It_polls_from_the_first_request_until_a_while_after_the_last()
    {
        Assert.Equal(0, _begun.Reader.Count);
        Task<Look[]> shared = Task.WhenAll(Enumerable.Range(0, 50).Select(_ => _observer.LookAsync(default)));
        (await NextAsync()).SetResult(1);
        Assert.All(await shared, look => Assert.Equal(1, look.Revision));

        TaskCompletionSource<long> unasked = await NextAsync();
        _clock.Now = Limits.Linger;
        unasked.SetResult(2);
        await _clock.ReadLate.Task.WaitAsync(RealTime.Patience);

        // Had it gone on polling, look 2 would be the answer.
        Task<Look> woken = _observer.LookAsync(default);
        (await NextAsync()).SetResult(3);
        Assert.Equal(3, (await woken).Revision);
    }

    [Fact]
    public async Task After_a_change_callers_get_a_look_that_began_later_even_if_one_was_under_way()
    {
        _ = _observer.Want();
        (await NextAsync()).SetResult(1);
        TaskCompletionSource<long> underWay = await NextAsync();
        Assert.Equal(1, (await _observer.LookAsync(default)).Revision);

        _observer.Outdate();
        underWay.SetResult(2);
        TaskCompletionSource<long> later = await NextAsync();
        Task<Look> asked = _observer.LookAsync(default);
        later.SetResult(3);

        Assert.Equal(3, (await asked).Revision);
    }

    private Task<TaskCompletionSource<long>> NextAsync() =>
        _begun.Reader.ReadAsync().AsTask().WaitAsync(RealTime.Patience);

    private sealed class Clock : TimeProvider
    {
        public TimeSpan Now { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        /// <summary>Completes when the observer looks at the moved clock, to decide whether it sleeps.</summary>
        public TaskCompletionSource ReadLate { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override long GetTimestamp()
        {
            _ = Now > TimeSpan.Zero && ReadLate.TrySetResult();
            return Now.Ticks;
        }
    }
}
