using System.Globalization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Inboxes;

/// <summary>The keys of durable commands, reminders and dead letters. Decision 0044 explains them.</summary>
/// <remarks>An entry is named relative to its inbox: <c>c/{segment}/{stamp}</c> for a command, <c>r/{time}/{stamp}</c>
/// for a reminder, and <c>d/{stamp}</c> for a dead letter.</remarks>
/// <param name="root">The prefix of all keys of jobs.</param>
/// <param name="folder">Of the entries and their weights, for a family of inboxes that has its own.</param>
internal class InboxKeys(string root, string folder = "")
{
    public const string Commands = "c/";
    public const string Reminders = "r/";
    public const string DeadLetters = "d/";

    /// <summary>The weights above 1: a message weighs its size in KiB, rounded up to one of these.</summary>
    public static ImmutableArray<int> LargeWeights { get; } = [4, 16, 64];

    /// <summary>Has the entries of all these inboxes, and nothing else.</summary>
    public KeyPrefix All { get; } = KeyPrefix.Own($"{root}{folder}inbox");

    public string Root => root;

    public string CursorsPrefix => $"{root}cursor/";

    /// <summary>See <c>StoreQuota</c>.</summary>
    public string Quota => $"{root}quota";

    public KeyRange AllSeen => KeyRange.Prefix($"{root}seen/");

    /// <summary>Exists when a long search has found no id of release 0.4.0, so that it is not repeated.</summary>
    public string NoLeasedIds => $"{root}no-leased-ids";

    /// <summary>No escaped id begins like the name for a message without one, or has a slash.</summary>
    public static string SeenName(string? id, string stamp) => id is null ? $"%-{stamp}" : IdText.Escape(id);

    /// <summary>Receivers that share an inbox have their own ids.</summary>
    public static string SeenNameAt(string? entity, string name) =>
        entity is null ? name : $"{IdText.Escape(entity)}/{name}";

    /// <summary>For a dead letter that is retried. It lies below the key of its id, which stays while it exists.
    /// </summary>
    public static string SeenNameOfRetry(string id, string stamp) => $"{IdText.Escape(id)}/{stamp}";

    public static string CommandName(long segment, string stamp) => $"{Commands}{Hex(segment)}/{stamp}";

    public static string ReminderName(DateTimeOffset dueAt, string stamp) =>
        $"{Reminders}{Hex(dueAt.UtcTicks)}/{stamp}";

    /// <param name="key">See <see cref="StoredMessage.Key"/>.</param>
    public static string DeadLetterName(string key) => DeadLetters + key;

    public static string WithoutGroup(string name) => name[Commands.Length..];

    /// <summary>The segment of a command, or the time of a reminder in ticks; 0 if the name has neither.</summary>
    public static long NumberOf(string name) => name.Length > 18
        && long.TryParse(name.AsSpan(2, 16), NumberStyles.AllowHexSpecifier, provider: null, out long number)
        ? number
        : 0;

    public static DateTimeOffset TimeOf(string reminderName) =>
        new(Math.Clamp(NumberOf(reminderName), 0, DateTimeOffset.MaxValue.UtcTicks), TimeSpan.Zero);

    public static string StampOf(string name) => name[(name.LastIndexOf('/') + 1)..];

    /// <summary>A stamp ends with the weight, so that the entry's name alone tells its <see cref="WeightMarker"/>.
    /// </summary>
    /// <param name="fingerprint">See <see cref="Envelope.Fingerprint"/>.</param>
    public static string Stamp(long ticks, int sender, int weight, ushort fingerprint = 0) => fingerprint == 0
        ? string.Create(CultureInfo.InvariantCulture, $"{ticks:x16}{sender:x8}-{weight}")
        : string.Create(CultureInfo.InvariantCulture, $"{ticks:x16}{sender:x8}{fingerprint:x4}-{weight}");

    /// <returns>0 if the stamp of the entry has none.</returns>
    public static ushort FingerprintOf(string name)
    {
        ReadOnlySpan<char> stamp = name.AsSpan(name.LastIndexOf('/') + 1);
        return stamp.IndexOf('-') == 28
            && ushort.TryParse(stamp[24..28], NumberStyles.AllowHexSpecifier, provider: null, out ushort fingerprint)
            ? fingerprint
            : default;
    }

    /// <summary>When an entry was stamped, by its sender's clock; the earliest time if the name has no stamp.</summary>
    public static DateTimeOffset StampedAt(string name) => TimeOf(Reminders + StampOf(name));

    public static int WeightOf(string name) =>
        int.TryParse(name.AsSpan(name.LastIndexOf('-') + 1), CultureInfo.InvariantCulture, out int weight)
        && LargeWeights.Contains(weight)
            ? weight
            : 1;

    /// <summary>Whether the inbox has these keys. A family with its own folder is asked before the jobs.</summary>
    public virtual bool Has(JobAddress path) => true;

    /// <summary>The name that an entry gets as a dead letter.</summary>
    public virtual string DeadLetterOf(string entry) => DeadLetterName(StampOf(entry));

    /// <summary>The key that is deleted together with the key of the entry's id; null if there is none.</summary>
    public virtual string? ReplyOf(string entry) => null;

    /// <summary>The key that is deleted when an entry is given up or discarded, so that its id can be used again; null
    /// if there is none.</summary>
    public virtual string? IdKeyToFree(string path, StoredMessage entry) => null;

    /// <summary>The keys of which one exists while a message may be delivered: as its entry, as a dead letter, or as
    /// the retry of that.</summary>
    /// <param name="seenName">See <see cref="SeenName"/>.</param>
    public string[] TracesOf(string path, string entry, string seenName) =>
        [Entry(path, entry), Entry(path, DeadLetterOf(entry)), $"{Seen(path, seenName)}/"];

    /// <summary>Keeps the ids that the handler of an entry sends.</summary>
    public IdHold HoldOf(string path, StoredMessage entry) =>
        new(TracesOf(path, entry.Name, SeenNameAt(entry.Header?.Entity, IdText.Escape(entry.Id))));

    public string Entry(string path, string name) => $"{All.Text}{path}/{name}";

    /// <summary>The job and the entry's name of a key of an inbox; null if it is no entry.</summary>
    public (string Path, string Name)? Parse(string key)
    {
        int start = All.Text.Length;

        int afterKind = key.IndexOf('/', start);
        int afterId = afterKind < 0 ? -1 : key.IndexOf('/', afterKind + 1);
        return afterId < 0 ? null : (key[start..afterId], key[(afterId + 1)..]);
    }

    /// <param name="path">The job.</param>
    /// <param name="group">Such as <see cref="Commands"/>; empty for all entries.</param>
    public KeyRange Entries(string path, string group = "") => KeyRange.Prefix(Entry(path, group));

    public KeyRange Segments(string path, long first, long end) =>
        KeyRange.Between(Entry(path, Commands + Hex(first)), Entry(path, Commands + Hex(end)));

    public KeyRange RemindersBefore(string path, DateTimeOffset time) =>
        KeyRange.Between(Entry(path, Reminders), Entry(path, Reminders + Hex(time.UtcTicks)));

    /// <summary>Its version is the segment that takes new commands. It exists if the job has ever had an entry.
    /// </summary>
    public string Tail(string path) => $"{CursorsPrefix}{path}/tail";

    /// <summary>A segment before which no command waits.</summary>
    public string Head(string path) => $"{CursorsPrefix}{path}/head";

    public KeyRange Cursors(string path) => KeyRange.Prefix($"{CursorsPrefix}{path}/");

    /// <summary>Written by a commit that has no checkpoint, to show that the commit was applied.</summary>
    public string Committed(string path) => $"{root}committed/{path}";

    /// <summary>Has the name of a reminder's entry.</summary>
    public string ReminderPointer(string path, string reminder) => $"{root}reminder/{path}/{IdText.Escape(reminder)}";

    /// <summary>Exists while a repetition is ignored. Its value ends with the command's stamp.</summary>
    /// <param name="name">See <see cref="SeenName"/>.</param>
    public string Seen(string path, string name) => $"{root}seen/{path}/{name}";

    /// <summary>See <see cref="RememberedId"/>. Another format would get another folder.</summary>
    public string ExpiryRecord(long unixSeconds, string name) => $"{root}expiry/{Hex(unixSeconds)}/{name}";

    public KeyRange ExpiryRecordsUntil(long unixSeconds) =>
        KeyRange.Between(ExpiryRecord(0, ""), ExpiryRecord(unixSeconds + 1, ""));

    /// <summary>Exists beside a large entry, because etcd can count keys but cannot add up their sizes. Null for an
    /// entry of weight 1.</summary>
    public string? WeightMarker(string path, string name) =>
        WeightOf(name) is > 1 and var weight ? $"{WeightPrefix(weight)}{path}/{StampOf(name)}" : null;

    /// <param name="weight">One of <see cref="LargeWeights"/>.</param>
    /// <param name="path">Null for all jobs.</param>
    public KeyRange WeightMarkers(int weight, string? path) =>
        KeyRange.Prefix(path is null ? WeightPrefix(weight) : $"{WeightPrefix(weight)}{path}/");

    /// <summary>All keys of a job's inbox, beginning with its entries, but not <see cref="Committed"/>, which belongs
    /// to its claim.</summary>
    public IEnumerable<KeyRange> RangesOf(string path) =>
    [
        Entries(path), Cursors(path), KeyRange.Prefix($"{root}reminder/{path}/"),
        KeyRange.Prefix($"{root}seen/{path}/"), .. LargeWeights.Select(weight => WeightMarkers(weight, path)),
    ];

    protected static string Hex(long number) => number.ToString("x16", CultureInfo.InvariantCulture);

    private string WeightPrefix(int weight) =>
        string.Create(CultureInfo.InvariantCulture, $"{root}{folder}weight/{weight}/");
}
