using System.Collections.Concurrent;
using System.Diagnostics;
using ActorOrchestrator.Context.Telemetry;

namespace ActorOrchestrator.Tests.Context.Telemetry;

/// <summary>
/// Goal: a command is one trace, from its tick to the request to etcd that settles its groups.
/// Method: a listener on one process in virtual time; the test itself is the command.
/// </summary>
public sealed class TraceTests
{
    // Other tests of the process end their activities at the same time.
    private readonly ConcurrentQueue<Activity> _ended = new();

    [Fact]
    public void A_command_its_tick_and_its_transaction_are_one_trace()
    {
        const string Name = nameof(A_command_its_tick_and_its_transaction_are_one_trace);
        using ActivityListener listener = Listen();
        var bank = new SimulatedBank(Name);
        ActivityContext first = Command();
        ActivityContext second = Command();
        _ended.Clear();

        bank.Tell(new OrchestratorProtocol.PauseTicks());
        bank.Tell(new OrchestratorProtocol.SendInput("hello") { Trace = first });
        bank.Tell(new OrchestratorProtocol.SendInput("there") { Trace = second });
        bank.Tell(new OrchestratorProtocol.ResumeTicks());
        bank.Advance(seconds: 1);

        Activity tick = Single("tick", first.SpanId);
        Activity txn = Single("txn", tick.SpanId);
        Activity request = Assert.Single(_ended, span => span.ParentSpanId == txn.SpanId);
        Assert.Equal(Name, tick.GetTagItem("tree"));
        Assert.Equal(second, Assert.Single(tick.Links).Context);
        Assert.StartsWith("etcd ", request.OperationName, StringComparison.Ordinal);
        Assert.Equal(first.TraceId, request.TraceId);
        Assert.Null(Activity.Current);
    }

    [Fact]
    public void Time_alone_is_no_trace()
    {
        using ActivityListener listener = Listen();
        var bank = new SimulatedBank(nameof(Time_alone_is_no_trace));
        _ended.Clear();

        bank.Advance(seconds: 1);

        Assert.DoesNotContain(_ended, span => span.GetTagItem("tree") is nameof(Time_alone_is_no_trace));
    }

    private static ActivityContext Command() =>
        new(ActivityTraceId.CreateRandom(), ActivitySpanId.CreateRandom(), ActivityTraceFlags.Recorded);

    private Activity Single(string name, ActivitySpanId parent) => Assert.Single(_ended, span =>
        span.ParentSpanId == parent && span.OperationName.Equals(name, StringComparison.Ordinal));

    private ActivityListener Listen()
    {
        var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name.StartsWith(Instruments.Name, StringComparison.Ordinal),
            Sample = (ref ActivityCreationOptions<ActivityContext> _) => ActivitySamplingResult.AllData,
            ActivityStopped = _ended.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        return listener;
    }
}
