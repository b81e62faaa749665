using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.Monitoring;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Takes one look at a cluster. A part that cannot be read keeps its last value, and says why.</summary>
internal sealed class ClusterReader(
    Subject subject, MemberClient client, TimeSpan interval, TimeProvider time, ILogger log)
{
    private readonly MemberReader _members = new(subject, client, time);
    private readonly MemberReader? _companions = subject.Companion is { } other ? new(other, client, time) : null;
    private readonly StoreStatusClient _store = new(subject.Etcd, subject.Root, time)
    {
        ReservedPath = subject.ReservedPath,
    };

    private readonly ImmutableArray<(IWebModule Module, ModuleReader Read)> _modules =
        [.. subject.ShownModules.Select(module => (module, module.CreateReader(subject, time)))];

    private bool _isCompanionDenied;

    /// <summary>False reads etcd alone.</summary>
    public bool AsksMembers { get; init; } = true;

    /// <summary>Null leaves the jobs out. It is not disposed of.</summary>
    public JobSummaryReader? Jobs { get; init; }

    /// <returns>The look, and the members' new events.</returns>
    public async Task<(Look Look, ImmutableArray<NodeEvent> Events)> ReadAsync(Look before, CancellationToken stop)
    {
        long began = time.GetTimestamp();
        Task<Part<StoreInfo>> store = TryAsync(before.Store, bound => StoreAsync(before.Store.Value, bound), stop);
        Look listed = await ListMembersAsync(before, stop);
        (Part<ImmutableArray<ClusterMember>> found, long revision) = (listed.Members, listed.Revision);
        if (found.Failure is not null)
        {
            Jobs?.Unload(); // etcd may return from a backup, which a watch does not always notice.
        }

        // The members are asked also while etcd is away: that is when their view matters most.
        Task<(ImmutableArray<ClusterMember> Members, ImmutableArray<NodeEvent> Events)> asked =
            AskAsync(found.Value, before.Members.Value, stop);
        ImmutableSortedDictionary<Area, Part<IModuleLook?>> modules = await ModulesAsync(before, listed, stop);
        Part<JobsLook> jobs = found.Failure is not null ? before.Jobs with { Failure = found.Failure }
            : await TryAsync(before.Jobs, bound => JobsAsync(revision, bound), stop);
        TimeSpan rest = found.Failure is null ? Limits.RestPerRead * time.GetElapsedTime(began) : interval;

        (ImmutableArray<ClusterMember> told, ImmutableArray<NodeEvent> events) = await asked;
        Part<StoreInfo> etcd = await store;
        var look = new Look(time.GetUtcNow())
        {
            Revision = revision,
            Members = found with { Value = told },
            Lost = listed.Lost,
            Store = etcd,
            Modules = modules,
            Jobs = jobs,
            Pause = rest > interval ? rest : interval,
        };
        return (look, events);
    }

    /// <summary>Reads only the members.</summary>
    public async Task<Look> ReadMembersAsync(Look before, CancellationToken stop)
    {
        Look listed = await ListMembersAsync(before, stop);
        (ImmutableArray<ClusterMember> members, _) = await AskAsync(listed.Members.Value, before.Members.Value, stop);
        return listed with { Members = listed.Members with { Value = members } };
    }

    private async Task<Look> ListMembersAsync(Look before, CancellationToken stop)
    {
        (long revision, ImmutableArray<LostMember> lost) = (before.Revision, before.Lost);
        Part<ImmutableArray<ClusterMember>> found = await TryAsync(
            before.Members,
            async bound =>
            {
                (ImmutableArray<ClusterMember> members, lost, revision) = await FindAsync(bound);
                return members;
            },
            stop);
        return new Look(time.GetUtcNow()) { Revision = revision, Members = found, Lost = lost };
    }

    // A forecast takes a while of observing, which the leader has done and a command has not.
    private async Task<StoreInfo> StoreAsync(StoreInfo before, CancellationToken stop)
    {
        StoreInfo store = await _store.ReadAsync(before, stop);
        if (!store.Endpoints.Any(endpoint => endpoint.IsDenied || endpoint.Status?.Leader is not null))
        {
            return store;
        }

        try
        {
            StoredAlertList stored = await new StoredAlertsClient(subject.Etcd, subject.Root, subject.ReservedPath)
                .ReadAsync(stop);
            Alert? nearlyFull = stored.Alerts.FirstOrDefault(alert => alert.Code is StoreAlerts.NearlyFullCode);
            return store with
            {
                FullAt = store.Usage is { IsNearlyFull: true } ? store.FullAt ?? nearlyFull?.Deadline : null,
                IsUncompacted = stored.Alerts.Any(alert => alert.Code is StoreAlerts.UncompactedCode),
            };
        }
        catch (EtcdException)
        {
            return store; // Reading the members fails too, and says why.
        }
    }

    private async Task<JobsLook> JobsAsync(long revision, CancellationToken stop) =>
        Jobs is null ? JobsLook.None : new JobsLook(await Jobs.ReadAsync(revision, stop), time.GetUtcNow());

    private async Task<FoundMembers> FindAsync(CancellationToken stop)
    {
        FoundMembers own = await _members.FindAsync(stop);
        try
        {
            FoundMembers? others = _companions is null ? null : await _companions.FindAsync(stop);
            _isCompanionDenied = false;
            return others is null
                ? own
                : own with { Members = own.Members.AddRange(others.Members), Lost = own.Lost.AddRange(others.Lost) };
        }
        catch (EtcdException denied) when (denied.Status is GrpcStatusCode.PermissionDenied)
        {
            _isCompanionDenied = true;
            return own;
        }
    }

    private async Task<(ImmutableArray<ClusterMember>, ImmutableArray<NodeEvent>)> AskAsync(
        ImmutableArray<ClusterMember> members, ImmutableArray<ClusterMember> before, CancellationToken stop)
    {
        if (!AsksMembers)
        {
            return (members, []);
        }

        (ImmutableArray<ClusterMember> Members, ImmutableArray<NodeEvent> Events)[] told = await Task.WhenAll(
            new[] { _members, _companions }.OfType<MemberReader>().Select(one => one.AskAsync(members, before, stop)));

        // The companion has an election of its own, whose terms are not those of this cluster.
        IEnumerable<NodeEvent> ofCompanion =
            told.Skip(1).SelectMany(one => one.Events).Where(one => !one.IsAboutLeader);
        return ([.. told.SelectMany(one => one.Members)], [.. told[0].Events, .. ofCompanion]);
    }

    // A user of etcd who may read this root need not have the companion's, which is no fault of the cluster.
    private bool IsDenied(IWebModule module) =>
        _isCompanionDenied && module.RootOf(subject.Root) == subject.Companion?.Root;

    private async Task<ImmutableSortedDictionary<Area, Part<IModuleLook?>>> ModulesAsync(
        Look before, Look listed, CancellationToken stop)
    {
        ImmutableSortedDictionary<Area, Part<IModuleLook?>> parts = before.Modules;
        foreach ((IWebModule module, ModuleReader read) in _modules.Where(one => !IsDenied(one.Module)))
        {
            Part<IModuleLook?> last = before.PartOf(module.Area);
            Part<IModuleLook?> next = listed.Members.Failure is { } failure
                ? last with { Failure = failure }
                : await TryAsync(last, bound => read(last.Value, listed.Revision, bound), stop);
            parts = parts.SetItem(module.Area, next);
        }

        return parts;
    }

    private async Task<Part<T>> TryAsync<T>(
        Part<T> before, Func<CancellationToken, Task<T>> read, CancellationToken stop)
    {
        using var deadline = new CancellationTokenSource(Limits.PartWait, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, deadline.Token);
        try
        {
            return new Part<T>(await read(either.Token), time.GetUtcNow());
        }
        catch (EtcdException failed)
        {
            return before with { Failure = Failure.Of(failed) };
        }
        catch (Exception failed) when (!stop.IsCancellationRequested)
        {
            // The application must not fall with its dashboard.
            var failure = new Failure("AO-API-9509", deadline.IsCancellationRequested
                ? FormattableString.Invariant($"Reading the keys took longer than {Limits.PartWait.TotalSeconds} s.")
                : $"The keys cannot be shown: {failed.Message}");
            if (failure != before.Failure)
            {
                log.ReadFailed(failure.Code, failed);
            }

            return before with { Failure = failure };
        }
    }
}
