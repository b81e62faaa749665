using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Testing;
using Akka.Actor;
using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>
/// Goal: what people write out of habit from C# and Akka works in an entity, or is refused.
/// Method: one host in the actor system of the test.
/// </summary>
public sealed class EntityHabitActorTests() : TestKit("akka.loglevel = OFF"), IAsyncLifetime
{
    private TestHosts _host = null!;

    private IEntities<int> Counters => field ??= _host.Entities<int>();

    public async Task InitializeAsync() => _host = await TestHosts.StartOneAsync(
        Sys, o => o.AddEntities<Counter, int>("habits", kind => kind.CallTimeout = RealTime.Patience));

    public async Task DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task Handlers_that_return_a_ValueTask_are_awaited()
    {
        await Counters.CallAsync("a", 1L);

        Assert.Equal(3, await Counters.CallAsync<int>("a", 2));
    }

    [Theory]
    [InlineData("async void")]
    [InlineData("is a task")]
    public async Task A_handler_that_cannot_be_awaited_is_refused(string mistake)
    {
        JobException refusal = await Assert.ThrowsAsync<JobException>(() => Counters.CallAsync(mistake, 1));

        Assert.Contains(mistake, refusal.Message.Split("changed nothing")[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Commands_to_Self_and_from_timers_are_handled_unless_their_handler_has_failed()
    {
        await Assert.ThrowsAsync<JobException>(() => Counters.CallAsync("a", new ToSelf(-100)));
        await Counters.CallAsync("a", new ToSelf(1));

        await RealTime.UntilAsync(async () => await Counters.GetStateAsync("a") is not (0 or 1));
        Assert.Equal(2, await Counters.CallAsync<int>("a", 0));
    }

    [Fact]
    public async Task An_entity_that_has_deleted_itself_gets_a_new_actor() => Assert.NotEqual(
        await Counters.CallAsync<long>("a", new Close()), await Counters.CallAsync<long>("a", new Close()));

    [Fact]
    public void A_stash_is_refused() =>
        Assert.Throws<NotSupportedException>(() => new OrchestratorOptions().AddEntities<Stashing, int>("stashing"));

    private sealed record ToSelf(int Step);

    private sealed record Close;

    private sealed class Stashing() : EntityActor<int>(0), IWithUnboundedStash
    {
        public IStash Stash { get; set; } = null!;
    }

    private sealed class Counter : EntityActor<int>, IWithTimers
    {
        [SuppressMessage("Usage", "MA0147", Justification = "This mistake is under test.")]
        public Counter()
            : base(0)
        {
            Command<int, int>(AddAsync);
            Command<long>(step => AddLongAsync(step));
            Command<ToSelf>(OnToSelf);
            Command<Close, long>(_ =>
            {
                Delete();
                return Self.Path.Uid;
            });
            if (Id is "async void")
            {
                Command<string>(AddAndForget);
            }

            if (Id is "is a task")
            {
                Command((string _) => AddAsync(1));
            }
        }

        public ITimerScheduler Timers { get; set; } = null!;

        private void OnToSelf(ToSelf command)
        {
            Self.Tell(command.Step);
            Timers.StartSingleTimer("timer", command.Step, TimeSpan.FromMilliseconds(1));
            ArgumentOutOfRangeException.ThrowIfNegative(command.Step, nameof(command));
        }

        private async ValueTask<int> AddAsync(int step)
        {
            await Task.Yield();
            return State += step;
        }

        private async ValueTask AddLongAsync(long step) => await AddAsync((int)step);

        private async void AddAndForget(string text) => await AddAsync(text.Length);
    }
}
