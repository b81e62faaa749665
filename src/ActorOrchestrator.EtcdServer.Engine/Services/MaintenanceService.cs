using System.Globalization;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Mvcc;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;
using static ActorOrchestrator.Etcd.Protocol.DowngradeRequest.Types;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Status, alarms, hashes (etcd.md 20).</summary>
internal sealed class MaintenanceService(Answers answers, string version, long quotaBytes, Quota quota)
{
    // The size of a new store of etcd. Tools divide by what they are told; the quota counts only what is stored.
    private const long MinDbSize = 20_480;

    // Its place among the generations that the collector reports.
    private const int PinnedHeap = 4;

    private readonly MemberCore _core = answers.Core;

    /// <summary>How the member is.</summary>
    public Reply Status(StatusRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        _core.DemandRunning();
        StoreView view = _core.View;
        Progress progress = _core.Progress;
        string[] leaderless = progress.Leader == 0 ? [EtcdErrorTexts.NoLeader.Text] : [];
        return new(new StatusResponse
        {
            Header = _core.Header(view.Revision),
            Version = version,
            StorageVersion = EtcdVersion.MinorOf(version),
            DowngradeInfo = new DowngradeInfo(),
            DbSize = Math.Max(MinDbSize, view.SizeBytes),
            DbSizeInUse = Math.Max(MinDbSize, view.SizeBytes),

            // To clients, 0 is the default quota, and a negative one is none.
            DbSizeQuota = quotaBytes == 0 ? -1 : quotaBytes,
            Leader = progress.Leader,
            RaftIndex = (ulong)progress.Commit,
            RaftAppliedIndex = (ulong)progress.Applied,
            RaftTerm = (ulong)progress.Term,
            IsLearner = _core.Standing is Standing.Learner,
            Errors = { leaderless, _core.Alarms.Listed.Select(TextOf) },
        });
    }

    /// <summary>Tells, raises or ends alarms.</summary>
    public async ValueTask<Reply> AlarmAsync(AlarmRequest request, ServerCall call)
    {
        var caller = answers.Admit(call, request);
        if (request.Action is AlarmAction.Get)
        {
            _core.DemandRunning();
            AlarmResponse found = _core.Alarms.Matching(request);
            found.Header = answers.Header();
            return new(found);
        }

        quota.OnAlarmRequest(request);
        return new(await answers.ProposeAsync<AlarmResponse>(
            new() { Alarm = request }, caller, (response, header) => response.Header = header).ConfigureAwait(false));
    }

    /// <summary>Gives memory back to the system that deleted and compacted keys have left.</summary>
    public async ValueTask<Reply> DefragmentAsync(DefragmentRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        await _core.CompactedAsync().ConfigureAwait(false);
        Collect();

        // Copying needs room for what is alive, so it is done only if the gaps are larger than that.
        GCGenerationInfo pinned = GC.GetGCMemoryInfo(GCKind.FullBlocking).GenerationInfo[PinnedHeap];
        if (pinned.FragmentationAfterBytes > pinned.SizeAfterBytes / 2)
        {
            await UnpinAsync().ConfigureAwait(false);
            Collect();
        }

        return new(new DefragmentResponse { Header = answers.Header() });
    }

    /// <summary>A number that two members have in common if they have the same history.</summary>
    public async ValueTask<Reply> HashKvAsync(HashKVRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        _core.DemandRunning();
        StoreView view = _core.View;
        (uint hash, long compactRevision) = await _core.Hashes.FindAsync(request.Revision).ConfigureAwait(false)
            ?? (view.HashKv(request.Revision), view.CompactRevision);
        return new(new HashKVResponse
        {
            Header = _core.Header(view.Revision),
            Hash = hash,
            CompactRevision = compactRevision,
            HashRevision = request.Revision == 0 ? view.Revision : request.Revision,
        });
    }

    /// <summary>The same, for everything that there is now.</summary>
    public Reply Hash(HashRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        _core.DemandRunning();
        StoreView view = _core.View;
        return new(new HashResponse { Header = _core.Header(view.Revision), Hash = view.HashKv(0) });
    }

    /// <summary>Lets another member lead. Only the leader can be asked, as in etcd.</summary>
    public async ValueTask<Reply> MoveLeaderAsync(MoveLeaderRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        await _core.MoveLeaderAsync(request.TargetID).ConfigureAwait(false);
        return new(new MoveLeaderResponse { Header = answers.Header() });
    }

    /// <summary>Checks what cannot be done: there is no older version of this server.</summary>
    public Reply Downgrade(DowngradeRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        throw new RefusedException(request.Action switch
        {
            DowngradeAction.Cancel => EtcdErrorTexts.NoDowngradeInProgress,
            _ when !Version.TryParse(request.Version, out _) => EtcdErrorTexts.WrongDowngradeVersionFormat,
            _ => EtcdErrorTexts.InvalidDowngradeTarget,
        });
    }

    private static void Collect() =>
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);

    private async Task UnpinAsync()
    {
        using StoreImage image = await _core.InSectionAsync(() => _core.View.OpenImage()).ConfigureAwait(false);
        foreach (Record record in image.Records())
        {
            record.Unpin();
        }
    }

    // As Go prints the message.
    private static string TextOf(AlarmMember alarm) => string.Create(
        CultureInfo.InvariantCulture, $"memberID:{alarm.MemberID} alarm:{alarm.Alarm.ToString().ToUpperInvariant()} ");
}
