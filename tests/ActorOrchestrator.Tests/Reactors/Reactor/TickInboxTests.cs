using System.Diagnostics;
using ActorOrchestrator.Reactors.Reactor;

namespace ActorOrchestrator.Tests.Reactors.Reactor;

/// <summary>
/// Goal: inputs and outcomes reach a tick once and in order.
/// Method: the inbox alone.
/// </summary>
public sealed class TickInboxTests
{
    private static readonly TickContext Tick = new(1, TickReasons.Input, default);

    private readonly TickInbox _inbox = new();

    [Fact]
    public void An_input_is_delivered_once()
    {
        _inbox.AddInput("a");

        Assert.Single(_inbox.Take(Tick).Context.Inputs);
        Assert.False(_inbox.HasInputs);
    }

    [Fact]
    public void Inputs_that_are_put_back_come_before_newer_ones()
    {
        _inbox.AddInput("new");

        _inbox.PutBack(Tick with { Inputs = ["old"] }, threw: false);

        Assert.Equal(["old", "new"], _inbox.Take(Tick).Context.Inputs.Cast<string>());
    }

    [Fact]
    public void After_an_exception_only_the_outcomes_are_put_back()
    {
        _inbox.PutBack(Tick with { Inputs = ["a"], Settled = [new("g", new GroupOutcome.Unchanged(1))] }, threw: true);

        Assert.False(_inbox.HasInputs);
        Assert.Single(_inbox.Take(Tick).Context.Settled);
    }

    [Fact]
    public void The_number_of_causes_is_bounded()
    {
        for (int cause = 0; cause <= Limits.Causes; cause++)
        {
            _inbox.AddCause(new ActivityContext(default, default, ActivityTraceFlags.Recorded));
        }

        Assert.Equal(Limits.Causes, _inbox.Take(Tick).Causes.Length);
    }
}
