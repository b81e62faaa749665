using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Metrics;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Tests.Jobs;
using Akka.Actor;
using Akka.TestKit.Xunit2;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>
/// Goal: entities work with references, children, traces and metrics, and can be tested with Akka's TestKit.
/// Method: one host in the actor system of the test.
/// </summary>
public sealed class EntityTestKitTests()
    : TestKit(RealTime.TestKitSettings("akka.loglevel = ERROR")), IAsyncLifetime
{
    // No other class uses it, because metrics and traces are shared by the process.
    private const string Kind = "kit-counters";

    private readonly Journal _journal = new();
    private TestHosts _host = null!;

    private IEntities<int> Counters => field ??= _host.Entities<int>();

    public async Task InitializeAsync()
    {
        _host = await TestHosts.StartOneAsync(
            Sys, o => o.AddEntities<Counter, int>(Kind, kind => kind.CallTimeout = RealTime.Patience),
            services => services.AddSingleton(_journal).AddScoped<Connection>());
        _host.Timeout = RealTime.Patience;
    }

    public async Task DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task A_reference_keeps_the_order_of_messages_and_replies_with_and_without_a_sender()
    {
        for (int i = 0; i < 200; i++)
        {
            Counters.RefOf("a/b").Tell(1, ActorRefs.NoSender);
            Counters.RefOf("a/b").Tell(1, TestActor);
        }

        for (int i = 1; i <= 200; i++)
        {
            await ExpectMsgAsync(2 * i);
        }

        Assert.Equal(Counters.RefOf("a/b"), LastSender);
    }

    [Fact]
    public async Task Ask_gets_an_unregistered_reply_or_Done_or_the_exception()
    {
        IActorRef counter = Counters.RefOf("a");

        Assert.Equal([new Sum(0, "a")], await counter.Ask<IReadOnlyList<Sum>>(new Do("list")));
        Assert.Same(Akka.Done.Instance, await counter.Ask(new Tick()));
        JobException thrown = await Assert.ThrowsAsync<JobException>(() => counter.Ask(-1));
        JobException refused = await Assert.ThrowsAsync<JobException>(() => counter.Ask(PoisonPill.Instance));
        Assert.Equal(
            (typeof(ArgumentOutOfRangeException).FullName, "AO-JOB-0320"), (thrown.ExceptionType, refused.Code));
    }

    [Theory]
    [InlineData("System.Random")]
    [InlineData("System.Collections.Generic.List`1[System.Random]")]
    [InlineData("System.Int32[], System.Private.CoreLib")]
    public void A_stored_reply_cannot_name_other_types(string type)
    {
        var reply = ByteString.CopyFromUtf8($"={type}\n{(type.Contains('[', StringComparison.Ordinal) ? "[]" : "{}")}");

        Assert.Throws<JobException>(() => new ReplyReader(new([]), typeof(int).Assembly).Read<object>(reply));
    }

    [Fact]
    public async Task The_calendar_delivers_a_year_of_reminders_and_passivates_with_children_and_services()
    {
        await Counters.EnqueueAsync("a", new Tick());

        await _host.AdvanceCalendarAsync(TimeSpan.FromDays(365));

        Assert.Equal((13, 1), (await Counters.GetStateAsync("a"), (await Counters.GetInboxAsync("a")).Reminders));
        await RealTime.UntilAsync(() => CountOf("a disposed") == 13);
        Assert.Equal(13, CountOf("child stopped"));
    }

    [Fact]
    public async Task A_command_during_a_passivation_that_a_child_delays_is_handled_once()
    {
        await Counters.CallAsync("slow", 1);
        await _host.AdvanceCalendarAsync(TimeSpan.FromMinutes(3));
        await _journal.UntilAsync("child stopped");

        Assert.Equal((2, 0), (await Counters.CallAsync<int>("slow", 1), CountOf("slow disposed")));

        _journal.Released.SetResult();
        await _journal.UntilAsync("slow disposed");
        Assert.Equal(2, await Counters.GetStateAsync("slow"));
    }

    [Fact]
    public async Task A_trace_continues_through_sent_commands_and_not_into_later_ones()
    {
        using (Activity request = new Activity("request").Start())
        {
            await Counters.CallAsync("a", new Forward(Kind, "b"));
            await _journal.UntilAsync($"b in trace {request.TraceId}");
        }

        await Counters.CallAsync("a", new Forward(Kind, "c"));
        await _journal.UntilAsync("c in trace ");
    }

    [Fact]
    public async Task Calls_and_activations_are_counted_and_a_failed_call_is_logged_with_its_exception()
    {
        ConcurrentDictionary<string, long> sums = new(StringComparer.Ordinal);
        using var listener = new MeterListener { InstrumentPublished = (one, own) => own.EnableMeasurementEvents(one) };
        listener.SetMeasurementEventCallback<long>((instrument, value, tags, _) =>
        {
            if (tags is [var kind, ..] && Kind.Equals(kind.Value as string, StringComparison.Ordinal))
            {
                string name = tags is [_, var outcome] ? $"{outcome.Value}" : instrument.Name.Split('.')[^1];
                sums.AddOrUpdate(name, value, (_, sum) => sum + value);
            }
        });
        listener.Start();
        Sys.EventStream.Subscribe(TestActor, typeof(Akka.Event.Warning));

        await Counters.CallAsync("a", 1, id: "x");
        await Counters.CallAsync("a", 1, id: "x");
        await Assert.ThrowsAsync<JobException>(() => Counters.CallAsync("b", -1));

        await FishForMessageAsync<Akka.Event.Warning>(warning => warning.Cause is ArgumentOutOfRangeException);
        await RealTime.UntilAsync(() => sums.ContainsKey("failed") && sums.ContainsKey("acknowledged"));
        Assert.Equal((1, 2, 1), (sums["duplicate"], sums["activations"], sums["active"]));

        // Calls are stored until their partition is open, and only then does the sender recognize the repetition.
        Assert.InRange(sums.GetValueOrDefault("stored") + sums.GetValueOrDefault("direct"), 2, 3);
    }

    private int CountOf(string line) => _journal.Count(line.Equals);

    private sealed record Tick;

    private sealed record Forward(string Kind, string To);

    private sealed class Counter : EntityActor<int>
    {
        public Counter(Journal journal, Connection connection)
            : base(0)
        {
            connection.Owner = Id;
            Task mayStop = Id is "slow" ? journal.Released.Task : Task.CompletedTask;
            Context.ActorOf(Props.Create(() => new Child(journal, mayStop)));
            Command<Do, IReadOnlyList<Sum>>(_ => [new Sum(State, Id)]);
            Command<Forward>(forward => Send(forward.Kind, forward.To, 1));
            Command<int, int>(step =>
            {
                ArgumentOutOfRangeException.ThrowIfNegative(step);
                journal.Enqueue($"{Id} in trace {Activity.Current?.TraceId}");
                return State += step;
            });
            Command<Tick>(tick =>
            {
                State++;
                Schedule("tick", tick, Time.GetUtcNow().AddDays(30));
            });
        }
    }

    private sealed class Child(Journal journal, Task mayStop) : ReceiveActor
    {
        protected override void PostStop()
        {
            journal.Enqueue("child stopped");
            SpinWait.SpinUntil(() => mayStop.IsCompleted, RealTime.Patience);
        }
    }
}
