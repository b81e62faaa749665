using System.Collections.Immutable;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Metrics;

namespace ActorOrchestrator.EtcdServer.Tests.Http;

/// <summary>A member in the state that a test gives it.</summary>
internal sealed class FakeState : IServerState
{
    public bool HasLeader { get; set; } = true;

    public bool IsLearner { get; set; }

    public bool IsDefragmenting { get; set; }

    public bool IsCorrupt { get; set; }

    public ImmutableArray<AlarmMember> Alarms { get; set; } = [];

    public ServerMetrics Metrics { get; } = new();

    public void Refresh() => Metrics.HasLeader.Value = HasLeader ? 1 : 0;
}
