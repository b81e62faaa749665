using Akka.TestKit.Xunit2;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>Goal: a test can expect what its application logs. Method: the loggers of a single host.</summary>
public sealed class HostLogTests() : TestKit(RealTime.TestKitSettings())
{
    [Fact]
    public async Task Information_of_the_application_reaches_an_event_filter_and_that_of_the_library_does_not()
    {
        await using TestHosts host =
            await TestHosts.StartOneAsync(Sys, o => o.AddJobs<string>("idle", _ => Task.CompletedTask));
        ILoggerFactory loggers = host["test"].Services.GetRequiredService<ILoggerFactory>();

        await EventFilter.Info(message: "counted").ExpectOneAsync(() =>
        {
            loggers.CreateLogger("Shop.Report").Log(LogLevel.Information, default, "counted", null, (text, _) => text);
            return Task.CompletedTask;
        });

        Assert.False(loggers.CreateLogger("ActorOrchestrator.test.jobs").IsEnabled(LogLevel.Information));
    }
}
