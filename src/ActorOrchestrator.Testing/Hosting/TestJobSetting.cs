using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using Akka.Actor;
using Akka.Event;
using Microsoft.Extensions.Logging;
using LogLevel = Microsoft.Extensions.Logging.LogLevel;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>The part of an orchestrator that an activation and its inbox need.</summary>
internal static class TestJobSetting
{
    // Shared, because a test job is not disposed of.
    private static readonly Instruments Instruments = new("test");

    /// <param name="system">Returns null while the job has no actor, and so no log.</param>
    public static OrchestratorSetting Of(IJob job, Func<ActorSystem?> system) => new()
    {
        Name = "test",
        Options = new OrchestratorOptions { Advanced = { Root = KeyPrefix.Of("/test/") } },
        MemberId = job.MemberId,
        Version = "",
        Etcd = null!, // Their owner sends their requests.
        Time = job.Time,
        Seed = 0,
        Telemetry = new OrchestratorTelemetry(Instruments, new AkkaLog(system), "test", job.MemberId, _ => default),
        Board = new LeadershipBoard(),
        Events = new EventHub(),
        Fail = static (code, reason, _) => throw new InvalidOperationException($"{code}  {reason}"),
    };

    /// <summary>Publishes log lines where TestKit's output and its <c>EventFilter</c> see them.</summary>
    public sealed class AkkaLog(Func<ActorSystem?> system) : ILoggerFactory, ILoggerProvider, ILogger
    {
        // Their routine lines would bury those of the application.
        private static readonly string[] QuietCategories = ["ActorOrchestrator", "Akka", "Microsoft"];

        private LogLevel Least { get; init; } = LogLevel.Warning;

        public ILogger CreateLogger(string categoryName) =>
            QuietCategories.Contains(categoryName.Split('.')[0], StringComparer.Ordinal)
                ? this
                : new AkkaLog(system) { Least = LogLevel.Information };

        public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= Least;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            // The failure itself is logged, and the test gets an exception in place of a dead letter.
            if (eventId.Name is nameof(JobTelemetry.DeadLettered) || !IsEnabled(logLevel))
            {
                return;
            }

            // EventFilter.Exception<T> expects the type that the code under test has thrown.
            exception = EscapedException.Unwrap(exception);
            string text = formatter(state, exception);
            system()?.EventStream.Publish(logLevel switch
            {
                >= LogLevel.Error => new Error(exception, nameof(TestJob), typeof(TestJob), exception?.Message ?? text),
                LogLevel.Warning => new Warning(exception, nameof(TestJob), typeof(TestJob), text),
                _ => new Info(exception, nameof(TestJob), typeof(TestJob), text),
            });
        }

        public void Dispose()
        {
            // The actor system belongs to the test.
        }
    }
}
