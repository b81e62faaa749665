using System.Globalization;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Top;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>Reads the counter jobs and the accounts of <c>ao dev</c> from etcd.</summary>
internal sealed class JobWatch(IEtcdClient etcd, KeyPrefix root)
{
    private readonly JobClient _jobs = new(etcd, root);
    private readonly CheckedJson<DemoBalance> _balances = new();
    private readonly CheckedJson<DemoDeposit> _deposits = new();

    public async Task<JobsView> ReadAsync(ImmutableArray<NodeProcess> nodes, CancellationToken stop)
    {
        // A list has no checkpoints.
        ImmutableArray<JobStatus> listed = await _jobs.ListAsync(CounterJobs.Kind, stop);
        JobStatus?[] jobs = await Task.WhenAll(listed.Select(job => _jobs.GetStatusAsync(job.Kind, job.Id, stop)));
        return new JobsView(
            [.. nodes.Select(node => new MemberView(node.Name) { Exit = node.Process.ExitCode })],
            [.. jobs.OfType<JobStatus>()]);
    }

    public async Task<AccountsView> ReadAccountsAsync(CancellationToken stop)
    {
        var store = new EntityStoreClient(_jobs.Inboxes, DemoAccountActor.Kind);
        RangeResponse[] read = await store.ReadAsync(
            [Op.Get(KeyRange.Prefix(store.Keys.Records)), Op.Get(KeyRange.Prefix(store.Keys.Entry("")))], stop);
        IEnumerable<StoredMessage> deposits =
            read[1].Kvs.Select(store.EntryOf).Where(entry => entry.Header?.Type is nameof(DemoDeposit));
        return new AccountsView(
            [.. read[0].Kvs.Select(record => _balances.Read(EntityRecord.Of(record).State!.Span))],
            deposits.Sum(deposit => _deposits.Read(deposit.Body).Cents));
    }

    /// <summary>Reads how the current owner started a job; null if it has no owner, or that has not saved yet.
    /// </summary>
    /// <remarks>A fencing token is the revision of the owner's claim, so it divides the history of the checkpoint into
    /// the saves of earlier owners and those that came later. Unlike polling, reading the history misses no save.
    /// </remarks>
    public async Task<JobTakeover?> ReadTakeoverAsync(JobStatus job, CancellationToken stop)
    {
        if (job.Member is null)
        {
            return null;
        }

        long? firstSave = null;
        (long count, long savedAt) = await ReadCheckpointAsync(job, revision: 0, stop);
        while (savedAt > job.Token)
        {
            firstSave = count;
            (count, savedAt) = await ReadCheckpointAsync(job, savedAt - 1, stop);
        }

        return firstSave is { } first ? new JobTakeover(job.Id, job.Member, job.Token, Stored: count, first) : null;
    }

    // JobClient has only the latest checkpoint. Revision 0 means the latest; a missing key gives two zeros.
    private async Task<(long Count, long SavedAt)> ReadCheckpointAsync(
        JobStatus job, long revision, CancellationToken stop)
    {
        string key = $"{root}{new OrchestratorOptions().Advanced.ReservedPath}/jobs/checkpoint/{job.Kind}/{job.Id}";
        RangeResponse found = await etcd.Kv.RangeAsync(
            new RangeRequest { Key = ByteString.CopyFromUtf8(key), Revision = revision }, cancellationToken: stop);
        return found.Kvs is [var saved]
            ? (long.Parse(saved.Value.Span, CultureInfo.InvariantCulture), saved.ModRevision)
            : (0, 0);
    }
}
