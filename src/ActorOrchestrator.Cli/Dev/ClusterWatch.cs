using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Top;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>Looks at a whole cluster: at the work by its keys, at the members by their API.</summary>
/// <param name="etcd">Its store; it is not disposed of.</param>
/// <param name="options">The cluster.</param>
/// <param name="security">For calling its members.</param>
/// <param name="time">The clock.</param>
internal sealed class ClusterWatch(IEtcdClient etcd, MigrationOptions options, WebSecurity security, TimeProvider time)
    : IDisposable
{
    private readonly DmKeys _keys = DmKeys.Of(options.Cluster);
    private readonly Lock _gate = new();
    private readonly NodeClient _client = new(Limits.LastLook, time, security);
    private readonly Dictionary<string, MemberView> _members = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _seen = new(StringComparer.Ordinal);
    private ImmutableArray<NodeEvent> _events = [];

    /// <summary>How the cluster is now.</summary>
    /// <param name="address">Of etcd, to be shown.</param>
    /// <param name="own">The members that were started here.</param>
    /// <param name="patience">How long members may take to answer.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<ClusterView> LookAsync(
        EtcdAddress address, ImmutableArray<NodeProcess> own, TimeSpan patience, CancellationToken stop)
    {
        Snapshot snapshot = await Snapshot.ReadAsync(etcd, _keys.Root, stop);
        ImmutableArray<MemberInfo> found = await MemberDirectory.ReadAsync(etcd, _keys.Root, stop);
        (MemberInfo Member, NodeStatus? Status, ImmutableArray<NodeEvent> Events)[] told =
            await Task.WhenAll(found.Select(member => AskAsync(member, patience, stop)));
        ImmutableArray<NodeEvent> news =
        [
            .. told.SelectMany(one => one.Events).Where(IsTold).Concat(Ended(own)).OrderBy(one => one.At)
                .Select(one => one with { At = TimeZoneInfo.ConvertTime(one.At, time.LocalTimeZone) }),
        ];
        _events = [.. _events.Concat(news).TakeLast(Limits.EventsShown)];
        var merge = MergeView.Of(_keys, snapshot, time.GetUtcNow());
        lock (_gate)
        {
            string[] names =
                [.. own.Select(one => one.Name).Union(found.Select(one => one.Id), StringComparer.Ordinal)];
            foreach (string name in names)
            {
                NodeStatus? status = told
                    .FirstOrDefault(one => one.Member.Id.Equals(name, StringComparison.Ordinal)).Status;
                NodeProcess? process = own.FirstOrDefault(one => one.Name.Equals(name, StringComparison.Ordinal));
                _members[name] = new MemberView(name)
                {
                    // What it has done stays, also when it does not answer any more.
                    Status = status ?? _members.GetValueOrDefault(name)?.Status,
                    IsSilent = status is null,
                    ProcessId = process?.Process.Id ?? status?.ProcessId,
                    Exit = process?.Process.ExitCode,
                    Source = merge.Sources.GetValueOrDefault(name) ?? "",
                };
            }

            return new ClusterView
            {
                Etcd = $"{address}",
                Revision = snapshot.Revision,
                Leader = told.Select(one => one.Status).FirstOrDefault(one => one is { IsLeader: true })?.Leader,
                Merge = merge,
                Members = [.. names.Order(StringComparer.Ordinal).Select(name => _members[name])],
                Events = _events,
                News = news,
            };
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _client.Dispose();

    // Each member sees each leader, and tells of each group that it has committed: once is enough, or never.
    private static bool IsTold(NodeEvent told) => told.Kind switch
    {
        "leadershipChanged" => told.Leader?.Member.Equals(told.Member, StringComparison.Ordinal) is true,
        "groupSettled" or "treeReady" or "drainProgressed" => false,
        _ => true,
    };

    private async Task<(MemberInfo Member, NodeStatus? Status, ImmutableArray<NodeEvent> Events)> AskAsync(
        MemberInfo member, TimeSpan patience, CancellationToken stop)
    {
        using var bound = new CancellationTokenSource(patience, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, bound.Token);
        try
        {
            NodeStatus status = await _client.GetAsync(member, "/status", ApiJson.Default.NodeStatus, either.Token);
            ImmutableArray<NodeEvent> events = await _client.GetAsync(
                member, $"/events?after={_seen.GetValueOrDefault(member.Address)}",
                ApiJson.Default.ImmutableArrayNodeEvent, either.Token);
            lock (_gate)
            {
                _seen[member.Address] = events is [.., var last]
                    ? last.Id
                    : _seen.GetValueOrDefault(member.Address);
            }

            return (member, status, events);
        }
        catch (Exception silent) when (
            silent is CliException || (bound.IsCancellationRequested && !stop.IsCancellationRequested))
        {
            return (member, null, []); // It is shown so.
        }
    }

    private IEnumerable<NodeEvent> Ended(ImmutableArray<NodeProcess> own) =>
        from one in own
        where one.Process.ExitCode is not null && _members.GetValueOrDefault(one.Name) is { Exit: null }
        select new NodeEvent(0, time.GetUtcNow(), one.Name, "processEnded", Sentence(one.Process.ExitCode ?? 0));

    // Shells and .NET add 128 to the signal that has ended a process.
    private static string Sentence(int exit) => exit > 128
        ? $"Its process was terminated by signal {exit - 128}."
        : $"Its process exited with code {exit}.";
}
