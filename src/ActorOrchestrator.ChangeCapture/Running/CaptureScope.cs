using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Sinks;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>What all feeds of a capture share.</summary>
internal sealed record CaptureScope(FeedKeys Keys, IEtcdClient Etcd, TimeProvider Time)
{
    /// <summary>Those that every capture has.</summary>
    public static ImmutableDictionary<string, Func<SinkContext, IChangeSink>> BuiltIn { get; } =
        ImmutableDictionary.Create<string, Func<SinkContext, IChangeSink>>(StringComparer.Ordinal)
            .Add(SinkSpec.File, context => new FileSink(context))
            .Add(SinkSpec.Http, context => new HookSink(context, context.Spec.Sink.Hook!));

    public ImmutableDictionary<string, Func<SinkContext, IChangeSink>> Sinks { get; init; } = BuiltIn;

    /// <summary>Null for a check. It must not make its own: when a meter ends, OpenTelemetry drops the series of all
    /// meters of that name.</summary>
    public FeedMeters? Meters { get; init; }

    public TimeSpan SessionTtl { get; init; } = new OrchestratorOptions().SessionTtl;

    public Func<string, string?> Variable { get; init; } = Environment.GetEnvironmentVariable;

    public ReferencePolicy References { get; init; } = ReferencePolicy.Unconfined;

    public ILogger Log { get; init; } = NullLogger.Instance;

    /// <summary>Waits, and ends early without an exception. It stays on the caller's thread in virtual time.</summary>
    public Task PauseAsync(TimeSpan time, CancellationToken stop) => PauseAsync(time, Time, stop);

    /// <inheritdoc cref="PauseAsync(TimeSpan, CancellationToken)"/>
    public static async Task PauseAsync(TimeSpan time, TimeProvider clock, CancellationToken stop)
    {
        var over = new TaskCompletionSource();
        using ITimer timer = clock.CreateTimer(_ => over.TrySetResult(), null, time, Timeout.InfiniteTimeSpan);
        using CancellationTokenRegistration early = stop.UnsafeRegister(_ => over.TrySetResult(), null);
        await over.Task.ConfigureAwait(false);
    }

    /// <summary>Cancels on this thread, as virtual time needs it.</summary>
    public static void Cancel(CancellationTokenSource source) => source.Cancel();
}
