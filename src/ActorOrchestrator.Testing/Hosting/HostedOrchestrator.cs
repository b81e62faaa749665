using System.Diagnostics.Metrics;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Hosting;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Messaging;
using Akka.Actor;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>One orchestrator of a <see cref="TestHost"/>, seen from the inside.</summary>
internal sealed class HostedOrchestrator : IDisposable
{
    private readonly Orchestrator _orchestrator;
    private readonly MeterListener _listener = new();
    private long _instances;

    public HostedOrchestrator(Orchestrator orchestrator, Instruments instruments)
    {
        _orchestrator = orchestrator;
        _listener.SetMeasurementEventCallback<long>((_, change, _, _) => Interlocked.Add(ref _instances, change));
        _listener.EnableMeasurementEvents(instruments.JobsRunning);
    }

    public string Name => _orchestrator.Name;

    public OrchestratorSetting Setting => _orchestrator.Setting;

    public MessageSender Sender => _orchestrator.Sender;

    /// <summary>Of jobs. One counts until its code has ended and its services are disposed of.
    /// </summary>
    public long Instances => Interlocked.Read(ref _instances);

    /// <summary>Completes when the host of jobs has handled all that it has got so far. If the session was over before,
    /// no instance starts afterwards.</summary>
    public Task FlushAsync()
    {
        if (!Setting.Options.HasJobs)
        {
            return Task.CompletedTask;
        }

        var flushed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        new ActorSelection(_orchestrator.Ref, "jobs-*")
            .Tell(new LoopContext.Continuation(() => flushed.TrySetResult()));
        return Task.WhenAny(flushed.Task, flushed.Task.WaitAsync(_orchestrator.Ended));
    }

    public void OnClockChanged(IReadOnlySet<string> kindsWithReminders)
    {
        new ActorSelection(_orchestrator.Ref, "jobs-*").Tell(new JobHostProtocol.ClockChanged());
        Setting.ClockListeners.Values.ToList().ForEach(notify => notify(kindsWithReminders));
    }

    /// <summary>Stops its actors in a system that outlives the host, so that the next host can use their names.
    /// </summary>
    /// <returns>Whether the names are free. Akka frees a name some time after it has reported the actor's end.</returns>
    public bool TryLeaveSystem()
    {
        if (!_orchestrator.HasStarted || _orchestrator.Ended.IsCancellationRequested)
        {
            return true;
        }

        var system = (ExtendedActorSystem)Setting.ActorSystem!;
        system.Stop(_orchestrator.Ref);
        return !system.Guardian.GetChild([_orchestrator.Ref.Path.Name]).Equals(_orchestrator.Ref);
    }

    /// <summary>Whether it is a member, and can be given jobs.</summary>
    public async Task<bool> HasJoinedAsync(IEtcdClient etcd)
    {
        // In an upgrade, a member offers nothing until the older ones have left.
        EtcdKey key = Setting.Options is { Jobs.Count: > 0, Advanced.SchemaVersion: 1 }
            ? new JobKeys(Setting.Reserved.Root).Offers.At(Setting.MemberId).Key
            : Setting.MemberKey;
        return (await etcd.Kv.GetAsync(KeyRange.Single(key.Bytes)).ConfigureAwait(false)).Kvs.Count > 0;
    }

    public override string ToString() => $"{Name} {(Setting.Board.IsLeader ? "leads" : "does not lead")}, "
        + $"instances: {Instances}"
        + (_orchestrator.Failure is var (code, reason) ? $", has failed: {code} {reason}" : "")
        + string.Concat(Setting.Jobs.Troubles.Select(trouble => $", {trouble.Code} {trouble.Reason}"));

    public void Dispose() => _listener.Dispose();
}
