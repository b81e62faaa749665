using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Testing.Model;
using Microsoft.Extensions.Logging;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Tests.Hand;

/// <summary>Session and campaign of one process, on a model etcd in virtual time.</summary>
internal sealed class ProcessStand : ILoggerFactory
{
    private readonly ModelEtcd _etcd;

    public ProcessStand(ModelEtcd etcd, string name, Action<OrchestratorOptions>? configure = null)
    {
        _etcd = etcd;
        var options = new OrchestratorOptions();
        options.Reactors.Add(new ReactorRegistration(
            "r", App.Prefix, ReactorScope.Owner, new ReactorOptions(),
            _ => throw new InvalidOperationException("No test of a session runs a reactor.")));
        configure?.Invoke(options);
        Setting = new OrchestratorSetting
        {
            Name = "test",
            Options = options,
            MemberId = name,
            Version = "1",
            Etcd = etcd.CreateClient(name),
            Time = etcd.Time,
            Seed = 1,
            Telemetry = new OrchestratorTelemetry(new Instruments(), this, "test", name, _ => TimeSpan.FromSeconds(1)),
            Board = new LeadershipBoard(),
            IsSimulated = true,
            Events = new EventHub(),
            Fail = (code, reason, _) => throw new InvalidOperationException($"{code}  {reason}"),
        };
        Session = new HandCarrier(etcd.Time);
        Campaign = new HandCarrier(etcd.Time);
    }

    public OrchestratorSetting Setting { get; }

    public HandCarrier Session { get; }

    public HandCarrier Campaign { get; }

    public RecordingLog Log { get; } = new();

    public bool IsLeader => Setting.Board.IsLeader;

    /// <summary>Opens a session.</summary>
    public SessionStarted Register()
    {
        BeginSession();
        _etcd.Time.Advance(TimeSpan.FromSeconds(0.1));
        return Session.Parent.Expect<SessionStarted>();
    }

    public void BeginSession() =>
        Session.Carry(new SessionLoop(Session, new SessionSpec(Setting, "inc", IsMember: true)));

    /// <summary>Opens a session and stands in the election.</summary>
    public void Stand()
    {
        Campaign.Carry(new CampaignLoop(Campaign, Setting, Register()));
        _etcd.Time.Advance(TimeSpan.FromSeconds(0.1));
    }

    /// <summary>What the campaign has told of one kind; the rest is forgotten.</summary>
    public ImmutableArray<T> Told<T>() => Campaign.Parent.TakeAll<T>();

    ILogger ILoggerFactory.CreateLogger(string categoryName) => Log;

    void ILoggerFactory.AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

    void IDisposable.Dispose()
    {
        // The log is the test's.
    }
}
