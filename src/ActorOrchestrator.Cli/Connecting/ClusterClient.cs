using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Cli.Nodes;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>A cluster, as verbs ask it: members are found by etcd, and answer by themselves.</summary>
/// <param name="etcd">Where the members register; disposed with this.</param>
/// <param name="settings">Root and time-out.</param>
internal sealed class ClusterClient(IEtcdClient etcd, Settings settings) : IAsyncDisposable
{
    private readonly NodeClient _nodes = new(settings.Timeout, new ApiToken(etcd, settings.Root));

    /// <summary>All members, or one.</summary>
    /// <param name="name">Null for all.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="CliException">AO-CLI-9200: there is none. AO-CLI-9204: not this one.</exception>
    public async Task<ImmutableArray<MemberInfo>> FindAsync(string? name, CancellationToken stop)
    {
        ImmutableArray<MemberInfo> all = await MemberDirectory.ReadAsync(etcd, settings.Root, stop);
        if (all.IsEmpty)
        {
            throw new CliException(
                "AO-CLI-9200", $"No member is registered below {settings.Root} at {settings.Endpoints}.",
                exit: ExitCodes.Unreachable);
        }

        ImmutableArray<MemberInfo> found =
            name is null ? all : [.. all.Where(one => one.Id.Equals(name, StringComparison.Ordinal))];
        return !found.IsEmpty ? found : throw CliException.Usage(
            "AO-CLI-9204",
                $"There is no member {name}; the members are {string.Join(", ", all.Select(one => one.Id))}.");
    }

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
        return etcd.DisposeAsync();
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
