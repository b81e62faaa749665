using System.Security.Cryptography;
using System.Text.Json;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Commands;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Hosting;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Running;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>
/// Creates, controls and inspects the feeds of a cluster. It only writes the desired state, so it works while no
/// capture is running; <see cref="WaitAsync"/> waits until a capture has acted on it.
/// </summary>
/// <remarks>
/// Thread-safe. Its calls throw <see cref="FeedException"/> if they are refused (AO-CAP-8301, 8302, 8304), and
/// <see cref="EtcdException"/> if a request to etcd fails.
/// </remarks>
public sealed class FeedClient
{
    private readonly Func<IEtcdClient> _etcd;
    private readonly FeedKeys _keys;
    private readonly TimeProvider _time;

    /// <summary>Creates a client; nothing is sent yet.</summary>
    /// <param name="etcd">The etcd client. The caller remains responsible for disposing it.</param>
    /// <param name="cluster">The name of the cluster: 1 to 63 characters from a-z, 0-9 and <c>-</c>.</param>
    /// <param name="time">The clock for delays; the default is the system clock.</param>
    /// <exception cref="ArgumentException">The name is invalid.</exception>
    public FeedClient(IEtcdClient etcd, string cluster = "default", TimeProvider? time = null)
        : this(() => etcd, new FeedKeys(cluster), time) => ArgumentNullException.ThrowIfNull(etcd);

    /// <summary>For the container, whose services are created before the orchestrator has an etcd client.</summary>
    internal FeedClient(Func<IEtcdClient> etcd, FeedKeys keys, TimeProvider? time) =>
        (_etcd, _keys, _time) = (etcd, keys, time ?? CaptureDefaults.Clock);

    private IEtcdClient Etcd => _etcd();

    /// <summary>All feeds, in the order of their names.</summary>
    public async Task<ImmutableArray<FeedView>> ListAsync(CancellationToken cancellationToken = default)
    {
        Snapshot all = await Snapshot.ReadAsync(Etcd, _keys.Root, cancellationToken).ConfigureAwait(false);
        DateTimeOffset now = _time.GetUtcNow();
        return [.. all.Entries(_keys.Feeds).Select(feed => FeedView.Of(feed.Key, feed.Value, all, _keys, now))];
    }

    /// <summary>Gets the status of one feed.</summary>
    public async Task<FeedView> GetAsync(string name, CancellationToken cancellationToken = default) =>
        Find(await ListAsync(cancellationToken).ConfigureAwait(false), name);

    /// <summary>Creates a feed, or changes it. It keeps its position, and stays paused if it was; tables that are
    /// added get their snapshot. A cluster has at most 200 feeds.</summary>
    /// <returns>False if the feed already had this definition.</returns>
    public Task<bool> ApplyAsync(FeedDefinition feed, CancellationToken cancellationToken = default) =>
        ApplyAsync(feed, static _ => true, cancellationToken);

    internal Task<bool> ApplyAsync(FeedDefinition feed, Func<FeedRecord, bool> mayReplace, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(feed);
        var fresh =
            new FeedRecord { Id = RandomNumberGenerator.GetHexString(16, true), Spec = JsonElement.Parse(feed.Json) };
        return ChangeAsync(feed.Name, fresh, (old, _) => mayReplace(old) ? FeedEdits.Apply(old, fresh) : null, stop);
    }

    /// <summary>Stops a feed at its checkpoint. The source must keep its log until it is resumed.</summary>
    public Task PauseAsync(string name, CancellationToken cancellationToken = default) =>
        ChangeAsync(name, null, (old, _) => old.Paused ? null : old with { Paused = true }, cancellationToken);

    /// <summary>Resumes a paused or failed feed; a feed that is waiting to retry does so immediately.</summary>
    /// <param name="name">The feed.</param>
    /// <param name="start">Where to resume; null resumes at the checkpoint.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public Task ResumeAsync(string name, FeedStart? start = null, CancellationToken cancellationToken = default) =>
        ChangeAsync(name, null, (old, status) => FeedEdits.Resume(old, status, start), cancellationToken);

    /// <summary>Throws what <see cref="ResumeAsync"/> would throw, and changes nothing.</summary>
    internal Task CheckResumeAsync(string name, FeedStart? start, CancellationToken stop)
    {
        return ChangeAsync(name, null, Check, stop);

        FeedRecord? Check(FeedRecord old, StatusRecord status)
        {
            _ = FeedEdits.Resume(old, status, start);
            return null;
        }
    }

    /// <summary>Sends the rows of tables again, while changes continue.</summary>
    /// <param name="name">The feed.</param>
    /// <param name="tables">Rules such as <c>shop.orders</c>; each must match the feed's own.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public Task SnapshotAsync(string name, IEnumerable<string> tables, CancellationToken cancellationToken = default)
    {
        ImmutableArray<string> rules = [.. tables];
        return ChangeAsync(
            name, null, (old, status) => FeedEdits.Snapshot(old, status.RequestDone, rules), cancellationToken);
    }

    /// <summary>Lets a version without a table take over a feed that is declared in code, as after a rollback. It is
    /// <see cref="FeedBuilder.RemoveTable"/> for a version that is already built.</summary>
    /// <param name="name">The feed.</param>
    /// <param name="table">As the feed's status names it, such as <c>shop.orders</c>.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public Task ExcludeAsync(string name, string table, CancellationToken cancellationToken = default) =>
        ChangeAsync(name, null, (old, _) => FeedEdits.Exclude(old, table), cancellationToken);

    /// <summary>Removes a feed with its checkpoint. Messages already sent are kept.</summary>
    public async Task RemoveAsync(string name, CancellationToken cancellationToken = default)
    {
        DeleteRangeResponse gone = await Etcd.Kv.DeleteAsync(KeyOf(name), cancellationToken: cancellationToken)
            .ConfigureAwait(false);
        _ = gone.Deleted > 0 ? gone : throw Missing(name);
    }

    /// <summary>Waits until the commands for a feed have taken effect: it runs with its latest definition, or, if it is
    /// paused, its capture has stopped it and stored its checkpoint.</summary>
    /// <param name="name">The feed.</param>
    /// <param name="onWaiting">Receives a sentence whenever the reason for waiting changes.</param>
    /// <param name="cancellationToken">Ends the wait, which has no time limit of its own.</param>
    /// <exception cref="FeedException">The feed does not exist, or has failed; then with its error code.</exception>
    public Task WaitAsync(
        string name, Action<string>? onWaiting = null, CancellationToken cancellationToken = default) =>
        WaitForAllAsync([name], onWaiting, cancellationToken);

    /// <summary>Waits until a feed is running and has sent all its snapshots.</summary>
    /// <inheritdoc cref="WaitAsync" path="/param"/>
    /// <exception cref="FeedException">The feed does not exist, is paused, or has failed.</exception>
    public Task WaitForSnapshotAsync(
        string name, Action<string>? onWaiting = null, CancellationToken cancellationToken = default) => PollAsync(
        async () => FeedWait.CheckSnapshot(await GetAsync(name, cancellationToken).ConfigureAwait(false)), onWaiting,
        cancellationToken);

    /// <summary>Waits until a removed feed is no longer assigned to a capture. A write to its sink that is in progress
    /// may still complete; to rule that out, pause the feed and wait before you remove it.</summary>
    /// <inheritdoc cref="WaitAsync" path="/param"/>
    public Task WaitForRemovalAsync(
        string name, Action<string>? onWaiting = null, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        return PollAsync(CheckAsync, onWaiting, cancellationToken);

        async Task<string?> CheckAsync()
        {
            Snapshot work = await Snapshot.ReadAsync(Etcd, _keys.Work, cancellationToken).ConfigureAwait(false);

            // Without a capture nothing runs, and there is no owner to delete the assignment.
            bool isAssigned = work.Find(_keys.Assignments.At(name).Key) is not null && work.All(_keys.Captures).Any();
            bool exists = work.Find(_keys.Feeds.At(name).Key) is not null;
            return exists || isAssigned ? $"{name} is not removed yet." : null;
        }
    }

    /// <summary>Lets the feeds continue that are held because etcd was restored from a backup. They continue from the
    /// backup's checkpoints and with its definitions, so first repeat the changes that were made since.</summary>
    /// <returns>False if nothing was held.</returns>
    public Task<bool> ReleaseAfterRestoreAsync(CancellationToken cancellationToken = default) =>
        new RestoreClient(Etcd, _keys.Restore, _time).ReleaseAsync(cancellationToken);

    /// <summary><see cref="WaitAsync"/> for several feeds; it ends as soon as any of them fails.</summary>
    internal Task WaitForAllAsync(ImmutableArray<string> names, Action<string>? onWaiting, CancellationToken stop)
    {
        return PollAsync(CheckAsync, onWaiting, stop);

        async Task<string?> CheckAsync()
        {
            ImmutableArray<FeedView> all = await ListAsync(stop).ConfigureAwait(false);
            string[] reasons = [.. names.Select(name => FeedWait.Check(Find(all, name))).OfType<string>()];
            return reasons switch
            {
                [] => null,
                [var only] => only,
                [var first, ..] => $"{first} In all, {reasons.Length} feeds are not running yet.",
            };
        }
    }

    /// <returns>The feeds that are held after a restore, by name; null if there is no hold.</returns>
    internal async Task<IReadOnlyList<string>?> FindHeldAsync(CancellationToken stop) =>
        await new RestoreClient(Etcd, _keys.Restore, _time).IsHeldAsync(stop).ConfigureAwait(false)
            ? [.. (await ListAsync(stop).ConfigureAwait(false)).Select(feed => feed.Name)]
            : null;

    /// <summary>The stored file of a feed; null if there is none that can be read.</summary>
    internal async Task<JsonElement?> SpecAsync(string name, CancellationToken stop) =>
        await Etcd.Kv.GetAsync(KeyOf(name), cancellationToken: stop).ConfigureAwait(false) is { } stored
            ? StoredJson.Read<FeedRecord>(stored.Value.Span).Value?.Spec
            : null;

    /// <summary>The findings about rules for which this file would stop the feed.</summary>
    /// <returns>Null if the feed has not started.</returns>
    internal async Task<Finding[]?> FindRefusedRulesAsync(
        FeedDefinition feed, IEnumerable<Finding> found, CancellationToken stop)
    {
        KeyValue? stored = await Etcd.Kv.GetAsync($"{_keys.Statuses.At(feed.Name).Key}", cancellationToken: stop)
            .ConfigureAwait(false);
        if (stored is null
            || StoredJson.Read<StatusRecord>(stored.Value.Span).Value is not { Checkpoint.Position: not null } status
            || await SpecAsync(feed.Name, stop).ConfigureAwait(false) is not { } spec)
        {
            return null;
        }

        bool isUnchanged = JsonElement.DeepEquals(spec, JsonElement.Parse(feed.Json));
        return isUnchanged ? [] : [.. found.Where(one => AcceptedRules.Refuse(status, one))];
    }

    /// <summary>Whether the start in this file would take effect; a feed that has passed it ignores it.</summary>
    internal async Task<bool> UsesStartAsync(FeedSpec spec, CancellationToken stop) =>
        await StoredAsync(spec, stop).ConfigureAwait(false) is not var (feed, status)
        || PendingStart.Of(status, feed.Requests, spec) is { Request: null };

    /// <returns>Null if there is no such feed.</returns>
    internal async Task<(FeedRecord Feed, StatusRecord Status)?> StoredAsync(FeedSpec spec, CancellationToken stop)
    {
        TxnResponse read = await Txn.Of(Op.Get(KeyOf(spec.Name)), Op.Get($"{_keys.Statuses.At(spec.Name).Key}"))
            .CommitAsync(Etcd.Kv, cancellationToken: stop).ConfigureAwait(false);
        return read.Responses[0].ResponseRange.Kvs is [var stored]
            ? FeedEdits.Read(stored, read.Responses[1].ResponseRange.Kvs.FirstOrDefault())
            : null;
    }

    private static FeedException Missing(string name) => new("AO-CAP-8301", $"There is no feed {name}.");

    private static FeedView Find(ImmutableArray<FeedView> feeds, string name) =>
        feeds.FirstOrDefault(feed => feed.Name.Equals(name, StringComparison.Ordinal)) ?? throw Missing(name);

    private async Task PollAsync(Func<Task<string?>> check, Action<string>? onWaiting, CancellationToken stop)
    {
        string? reported = null;
        while (await check().ConfigureAwait(false) is { } reason)
        {
            if (!reason.Equals(reported, StringComparison.Ordinal))
            {
                reported = reason;
                onWaiting?.Invoke(reason);
            }

            await CaptureScope.PauseAsync(Limits.WaitPoll, _time, stop).ConfigureAwait(false);
            stop.ThrowIfCancellationRequested();
        }
    }

    private string KeyOf(string name) => string.IsNullOrEmpty(name) ? throw Missing("without a name")
        : $"{_keys.Feeds.At(name).Key}";

    /// <param name="name">The feed.</param>
    /// <param name="fresh">What is written if there is none; null refuses that.</param>
    /// <param name="change">Gets the feed and its status; null writes nothing.</param>
    /// <param name="stop">Gives up.</param>
    private async Task<bool> ChangeAsync(
        string name, FeedRecord? fresh, Func<FeedRecord, StatusRecord, FeedRecord?> change, CancellationToken stop)
    {
        string key = KeyOf(name);
        KeyRange feeds = _keys.Work.Below("feed/").Range;
        var count = new RangeRequest { Key = feeds.Key, RangeEnd = feeds.End, CountOnly = true };
        for (int attempt = 0; attempt < Limits.CommandAttempts; attempt++)
        {
            TxnResponse read = await Txn.Of(Op.Get(key), Op.Get($"{_keys.Statuses.At(name).Key}"), Op.Get(count))
                .CommitAsync(Etcd.Kv, cancellationToken: stop).ConfigureAwait(false);
            KeyValue? old = read.Responses[0].ResponseRange.Kvs.FirstOrDefault();
            FeedRecord? next = old is not null
                ? FeedEdits.Change(old, read.Responses[1].ResponseRange.Kvs.FirstOrDefault(), change)
                : FeedEdits.Create(fresh ?? throw Missing(name), read.Responses[2].ResponseRange.Count);
            if (next is null || (await Txn.When(Guard.ModRevision(key).EqualTo(old?.ModRevision ?? 0))
                .Then(Op.Put(key, StoredJson.Write(next).ToStringUtf8()))
                .CommitAsync(Etcd.Kv, cancellationToken: stop).ConfigureAwait(false)).Succeeded)
            {
                return next is not null;
            }
        }

        throw new FeedException("AO-CAP-8302", $"The feed {name} keeps being modified concurrently. Try again.");
    }
}

/// <summary>Where a feed resumes, if not at its checkpoint.</summary>
public sealed class FeedStart
{
    private FeedStart(string? position, bool hasSnapshot) => (Position, HasSnapshot) = (position, hasSnapshot);

    /// <summary>At the present end of the log. The changes in between are never sent.</summary>
    public static FeedStart Now { get; } = new(null, false);

    /// <summary>
    /// At the current end of the log, and all rows are sent again. Rows that were deleted in between stay at the
    /// consumer, unless the feed sends truncates: it then begins with one for each table.
    /// </summary>
    public static FeedStart Snapshot { get; } = new(null, true);

    internal string? Position { get; }

    internal bool HasSnapshot { get; }

    internal string? Skipped { get; private init; }

    /// <summary>
    /// At the checkpoint, but one transaction of MySQL or MariaDB is not sent, and the feed keeps a note of it. What
    /// was already sent of a large one stays at the consumer.
    /// </summary>
    /// <param name="gtid">The transaction, as the feed's error names it, such as <c>0-1-5</c>. It is refused if the
    /// feed has passed it.</param>
    public static FeedStart Skipping(string gtid)
    {
        ArgumentNullException.ThrowIfNull(gtid);
        return new(null, false) { Skipped = gtid };
    }

    /// <summary>At the first transaction that MySQL or MariaDB has committed at or after a time. If the time is before
    /// the oldest binlog or in the future, the feed fails with AO-CAP-8113 and keeps its checkpoint.</summary>
    /// <remarks>MariaDB and MySQL 5.7 record only the second in which a statement began. There the feed starts up to
    /// 2 seconds earlier, and may leave out an autocommit statement that began before that.</remarks>
    /// <param name="time">By the server's clock.</param>
    public static FeedStart At(DateTimeOffset time) => new(StartPosition.TextOf(time), false);

    /// <summary>After these transactions. If the source cannot be read from there, the feed fails with AO-CAP-8113 and
    /// keeps its checkpoint.</summary>
    /// <param name="position">A GTID set, a revision of etcd, a <see cref="FeedView.Position"/>, the JSON of the
    /// offset that Debezium has stored, or an ISO 8601 time with a time zone, as for <see cref="At"/>.</param>
    public static FeedStart After(string position)
    {
        ArgumentNullException.ThrowIfNull(position);
        return new(position, false);
    }
}
