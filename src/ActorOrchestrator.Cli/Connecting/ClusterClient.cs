using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>A cluster, as verbs ask it: members are found by etcd, and answer by themselves.</summary>
internal sealed class ClusterClient : IAsyncDisposable
{
    public const string NoMember = "AO-CLI-9200";

    private readonly IEtcdClient _etcd;
    private readonly Settings _settings;
    private readonly TimeProvider _time;
    private readonly NodeClient _nodes;
    private ImmutableArray<MemberInfo> _captures = [];

    /// <param name="etcd">Where the members register; disposed with this.</param>
    /// <param name="settings">Root and time-out.</param>
    /// <param name="time">The clock.</param>
    /// <param name="withCaptures">Whether, without <c>--root</c>, the members that run feeds count too.</param>
    public ClusterClient(IEtcdClient etcd, Settings settings, TimeProvider time, bool withCaptures)
    {
        (_etcd, _settings, _time) = (etcd, settings, time);
        var shown = new DashboardOptions { ShowsTasksAndFeeds = withCaptures && !settings.IsRootGiven };
        Subject = Subjects.Of(etcd, settings.Root, shown.Web);
        _nodes = new NodeClient(settings.Timeout, time, WebSecurity.Of(settings));
    }

    public Subject Subject { get; }

    /// <summary>Of a member that was found last.</summary>
    public KeyPrefix RootOf(MemberInfo member) => _captures.Contains(member) ? Subject.Companion!.Root : Subject.Root;

    /// <summary>All that etcd says of the cluster; no member is asked.</summary>
    public async Task<Look> LookAsync(CancellationToken stop)
    {
        using JobSummaryReader jobs = Subject.CreateJobReader(_time);
        var reader = new ClusterReader(Subject, _nodes.Members, TimeSpan.Zero, _time, NullLogger.Instance)
        {
            AsksMembers = false,
            Jobs = jobs,
        };
        return (await reader.ReadAsync(new Look(_time.GetUtcNow()), stop)).Look;
    }

    /// <summary>All members, or one.</summary>
    /// <param name="name">Null for all.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="CliException">AO-CLI-9200: there is none. AO-CLI-9204: not this one.</exception>
    public async Task<ImmutableArray<MemberInfo>> FindAsync(string? name, CancellationToken stop)
    {
        ImmutableArray<MemberInfo> all = await MemberDirectory.ReadAsync(_etcd, _settings.Root, stop);
        _captures = await CapturesAsync(stop);
        all = all.AddRange(_captures);
        if (all.IsEmpty)
        {
            throw new CliException(
                NoMember, $"No member is registered below {_settings.Root} at {_settings.Endpoints}.",
                exit: ExitCodes.Unreachable);
        }

        ImmutableArray<MemberInfo> found =
            name is null ? all : [.. all.Where(one => one.Id.Equals(name, StringComparison.Ordinal))];
        return !found.IsEmpty ? found : throw CliException.Usage(
            "AO-CLI-9204", $"There is no member {name}; the members are {NamesOf(all)}.");
    }

    /// <summary>A process that runs tasks and feeds is named once.</summary>
    public static string NamesOf(IEnumerable<MemberInfo> members) =>
        string.Join(", ", members.Select(one => one.Id).Distinct(StringComparer.Ordinal));

    /// <summary>Asks members for the same, all at once.</summary>
    /// <returns>What each says; or why it does not.</returns>
    public async Task<ImmutableArray<Said<T>>> AskAsync<T>(
        IEnumerable<MemberInfo> members, string path, JsonTypeInfo<T> contract, CancellationToken stop) =>
        [.. await Task.WhenAll(members.Select(member => AskAsync(member, path, contract, stop)))];

    /// <summary>How all members are.</summary>
    /// <exception cref="CliException">There is none, or none answers.</exception>
    public async Task<ImmutableArray<Said<NodeStatus>>> StatusAsync(string? name, CancellationToken stop)
    {
        ImmutableArray<Said<NodeStatus>> said =
            await AskAsync(await FindAsync(name, stop), "/status", ApiJson.Default.NodeStatus, stop);
        return said.Any(one => one.Value is not null) ? said : throw new CliException(said[0].Fault!);
    }

    /// <summary>Asks one member to do something.</summary>
    public Task<NodeAnswer> DoAsync(MemberInfo member, string path, CancellationToken stop) =>
        _nodes.PostAsync(member, path, stop);

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        _nodes.Dispose();
        return _etcd.DisposeAsync();
    }

    private async Task<ImmutableArray<MemberInfo>> CapturesAsync(CancellationToken stop)
    {
        try
        {
            return Subject.Companion is { } captures ? await MemberDirectory.ReadAsync(_etcd, captures.Root, stop) : [];
        }
        catch (EtcdException denied) when (denied.Status is GrpcStatusCode.PermissionDenied)
        {
            return []; // A user of etcd who has the tasks need not have the feeds.
        }
    }

    private async Task<Said<T>> AskAsync<T>(
        MemberInfo member, string path, JsonTypeInfo<T> contract, CancellationToken stop)
    {
        try
        {
            return new Said<T>(member, await _nodes.GetAsync(member, path, contract, stop), Fault: null);
        }
        catch (CliException refused)
        {
            return new Said<T>(member, default, refused.Fault);
        }
    }
}

/// <summary>What a member says.</summary>
/// <param name="Member">Who.</param>
/// <param name="Value">What; nothing if there is a fault.</param>
/// <param name="Fault">Why it says nothing; null if it does.</param>
internal sealed record Said<T>(MemberInfo Member, T? Value, Fault? Fault);
