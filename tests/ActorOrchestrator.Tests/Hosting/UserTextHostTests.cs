using ActorOrchestrator.Testing;
using Akka.Event;
using Akka.TestKit.Xunit2;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: an id or an exception's message cannot add a line to a host's log or health text, or drive a terminal.
/// Method: an entity throws what it is sent; the host's log is published in the actor system of the test.
/// </summary>
public sealed class UserTextHostTests() : TestKit(RealTime.TestKitSettings("akka.loglevel = ERROR"))
{
    private const string Raw = "a\e\n\u202e";
    private const string Shown = @"a\x1b\x0a\u202e";

    [Fact]
    public async Task A_failed_call_is_escaped_in_the_log_and_in_the_printed_exception_but_not_in_its_message()
    {
        await using TestHosts host = await TestHosts.StartOneAsync(
            Sys, o => o.AddEntities<Thrower, int>("throwers", kind => kind.CallTimeout = RealTime.Patience));
        Sys.EventStream.Subscribe(TestActor, typeof(Warning));

        JobException failure = await Assert.ThrowsAsync<JobException>(
            () => host.Entities<int>().CallAsync<int>("b\u202e", new Fail(Raw)));
        Warning logged = FishForMessage<Warning>(warning => warning.Cause is FormatException);

        Assert.Contains(@"throwers/b\u202e has failed", $"{logged.Message}", StringComparison.Ordinal);
        Assert.Contains(Shown, failure.ToString(), StringComparison.Ordinal);
        Assert.Contains(Raw, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_reason_of_a_health_check_is_escaped()
    {
        HealthCheckResult result = ActorOrchestrator.Hosting.OrchestratorHealthCheck.NotStarted(Raw);

        Assert.EndsWith(Shown, result.Description, StringComparison.Ordinal);
        Assert.Equal(Shown, result.Data["reason"]);
    }

    public sealed record Fail(string Message);

    public sealed class Thrower : EntityActor<int>
    {
        public Thrower()
            : base(0) => Command<Fail, int>(int (Fail fail) => throw new FormatException(fail.Message));
    }
}
