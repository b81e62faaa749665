using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Testing;
using Akka.Actor;
using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>
/// Goal: what people write out of habit from C# and Akka works in an entity, or is refused.
/// Method: one host in the actor system of the test.
/// </summary>
public sealed class EntityHabitActorTests() : TestKit(RealTime.TestKitSettings("akka.loglevel = OFF")), IAsyncLifetime
{
    private TestHosts _host = null!;

    private IEntities<int> Counters => field ??= _host.Entities<int>();

    public async Task InitializeAsync() => _host = await TestHosts.StartOneAsync(
        Sys,
        o => o.AddEntities<Counter, int>("habits", kind => kind.CallTimeout = RealTime.Patience)
            .AddEntityClient<long>("misspelled"));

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
    public async Task Every_command_arrives_that_parallel_tasks_of_a_handler_send()
    {
        for (int call = 0; call < 50; call++)
        {
            await Counters.CallAsync("a", new FanOut("b", Count: 8));
        }

        Assert.Equal(400, await Counters.CallAsync<int>("b", 0));
    }

    [Fact]
    public async Task A_generic_command_does_not_run_the_handler_for_other_type_arguments()
    {
        await Counters.CallAsync("a", new Boxed<int>(1));

        JobException refusal =
            await Assert.ThrowsAsync<JobException>(() => Counters.CallAsync("a", new Boxed<long>(1)));
        Assert.Contains("no handler for Boxed<Int64>", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_call_that_repeats_an_enqueued_command_is_not_applied_again_and_has_no_reply()
    {
        await Counters.EnqueueAsync("a", 1, id: "used");

        await Counters.CallAsync("a", 1, id: "used");

        JobException applied = await Assert.ThrowsAsync<JobException>(() => Counters.CallAsync<int>("a", 1, "used"));
        Assert.Equal((JobException.AlreadyAppliedCode, 2), (applied.Code, await Counters.CallAsync<int>("a", 1)));
    }

    [Fact]
    public async Task The_calendar_of_a_test_ends_the_duplicate_window()
    {
        await Counters.CallAsync("a", 1, id: "again");
        await _host.AdvanceCalendarAsync(TimeSpan.FromMinutes(9));
        Assert.Equal(1, await Counters.CallAsync<int>("a", 1, id: "again"));

        await _host.AdvanceCalendarAsync(TimeSpan.FromHours(23));
        JobException applied =
            await Assert.ThrowsAsync<JobException>(() => Counters.CallAsync<int>("a", 1, id: "again"));
        Assert.Equal(JobException.AlreadyAppliedCode, applied.Code);

        await _host.AdvanceCalendarAsync(TimeSpan.FromHours(3));
        Assert.Equal(2, await Counters.CallAsync<int>("a", 1, id: "again"));
    }

    [Fact]
    public async Task A_command_for_a_kind_that_no_process_hosts_can_be_discarded()
    {
        IEntities<long> misspelled = _host.Entities<long>();
        await misspelled.EnqueueAsync("a", 1);

        string key = Assert.Single((await misspelled.GetInboxAsync("a")).Entries).Key;
        Assert.Equal(1, await misspelled.DiscardDeadLettersAsync(key));
        Assert.Empty((await misspelled.GetInboxAsync("a")).Entries);
    }

    [Fact]
    public void A_stash_is_refused() =>
        Assert.Throws<NotSupportedException>(() => new OrchestratorOptions().AddEntities<Stashing, int>("stashing"));

    private sealed record ToSelf(int Step);

    private sealed record Close;

    private sealed record FanOut(string To, int Count);

    private sealed record Boxed<T>(T Value);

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
            Command<FanOut>(FanOutAsync);
            Command<Boxed<int>, int>(boxed => State += boxed.Value);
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

        private async Task FanOutAsync(FanOut command)
        {
            using var start = new Barrier(command.Count);
            await Task.WhenAll(Enumerable.Range(0, command.Count).Select(_ => Task.Factory.StartNew(
                () =>
                {
                    start.SignalAndWait(CancellationToken);
                    Send("habits", command.To, 1);
                },
                CancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default)));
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
