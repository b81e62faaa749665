using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Schedules;
using Google.Protobuf;

namespace ActorOrchestrator.Monitoring;

/// <summary>The families of keys that make up the status of a job.</summary>
internal enum JobPart
{
    Claim,
    Report,
    Wait,
    ScheduleCheckpoint,
    Spec,
    Inbox,
}

/// <summary>What <see cref="JobIndex"/> keeps of one job. Its keys may arrive in any order. Pure.</summary>
internal sealed class IndexedJob
{
    private Stored? _spec;
    private Stored? _claim;
    private Stored? _report;
    private Stored? _wait;
    private string? _checkpoint;
    private IndexedInbox? _entries;
    private InboxStatus? _inbox;

    /// <summary>Null while the job has no spec.</summary>
    public JobStatus? Status { get; private set; }

    public ScheduleStatus? Schedule { get; private set; }

    /// <summary>Null unless it is being placed, and the beginning was seen. etcd does not record it.</summary>
    public DateTimeOffset? PlacingSince { get; private set; }

    /// <summary>Null if it is empty. It is counted on demand, because it can change thousands of times a second.
    /// </summary>
    public InboxStatus? Inbox => _inbox ??= Status is null ? null : _entries?.StatusOf(Status, _spec!.CreateRevision);

    public bool HasKeys =>
        (_spec ?? _claim ?? _report ?? _wait) is not null || _checkpoint is not null || _entries is not null;

    public void Set(JobPart part, KeyValue? stored)
    {
        switch (part)
        {
            case JobPart.Spec:
                _spec = stored is null ? null : new Stored(HeaderOf(stored.Value.Span), stored.CreateRevision);
                _inbox = null;
                break;
            case JobPart.Claim:
                _claim = Stored.Of(stored);
                break;
            case JobPart.Report:
                _report = Stored.Of(stored);
                break;
            case JobPart.Wait:
                _wait = Stored.Of(stored);
                break;
            case JobPart.ScheduleCheckpoint:
                _checkpoint = stored?.Value.ToStringUtf8();
                break;
        }
    }

    /// <returns>The change in the number of entries.</returns>
    public int SetEntry(string name, KeyValue? stored)
    {
        _inbox = null;
        _entries ??= new IndexedInbox();
        int before = _entries.Count;
        if (stored is null)
        {
            _entries.Remove(name);
        }
        else
        {
            _entries.Put(new StoredMessage(name, stored.Value), stored.CreateRevision);
        }

        int after = _entries.Count;
        if (after == 0)
        {
            _entries = null;
        }

        return after - before;
    }

    public void UpdateStatus(JobKeys keys, string path, DateTimeOffset? changedAt)
    {
        bool wasBeingPlaced = Status is { IsBeingPlaced: true };
        Status = _spec is null ? null : StatusOf(keys, path);
        Schedule = Status is { Kind: ScheduleDefinition.Kind }
            ? ScheduleStatuses.Of(Status with { Checkpoint = _checkpoint })
            : null;
        if (Status is not { IsBeingPlaced: true })
        {
            PlacingSince = null;
        }
        else if (!wasBeingPlaced)
        {
            PlacingSince = changedAt;
        }
    }

    // The application's value follows the first line, and may have 64 KiB.
    private static byte[] HeaderOf(ReadOnlySpan<byte> spec) => spec[..(spec.IndexOf((byte)'\n') + 1)].ToArray();

    private JobStatus StatusOf(JobKeys keys, string path)
    {
        // Only the spec's key can appear in a status: in the reason why it cannot be read.
        EtcdKey key = keys.Specs.At(path).Key;
        var job = new StoredJob(keys, path, _spec?.At(key), _claim?.At(key), _report?.At(key), Checkpoint: null);

        // With the time of its last save, every busy job would change the summary.
        return job.StatusOf(_wait?.At(key)) with { SavedAt = null };
    }

    /// <summary>A <see cref="KeyState"/> would also keep its key and its decoded value.</summary>
    private sealed record Stored(byte[] Value, long CreateRevision)
    {
        public static Stored? Of(KeyValue? kv) => kv is null ? null : new(kv.Value.ToByteArray(), kv.CreateRevision);

        public KeyState At(EtcdKey key) =>
            new(key, UnsafeByteOperations.UnsafeWrap(Value), CreateRevision, modRevision: CreateRevision);
    }
}
