using System.Globalization;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>The keys of one partition's ids. Each begins with the time of its end, so a range of them expires.
/// </summary>
/// <param name="entities">The prefix of all keys of entities.</param>
internal sealed class IdKeys(string entities, string kind, int partition)
{
    private readonly string _pages = FormattableString.Invariant($"{entities}recent/{kind}/{partition}/");
    private readonly string _longReplies = FormattableString.Invariant($"{entities}long/{kind}/{partition}/");
    private readonly string _chunks = FormattableString.Invariant($"{entities}ids/{kind}/{partition}/");
    private readonly string _fingerprints = FormattableString.Invariant($"{entities}prints/{kind}/{partition}/");

    public KeyRange Pages => KeyRange.Prefix(_pages);

    public KeyRange Chunks => KeyRange.Prefix(_chunks);

    /// <summary>They have keys of their own, so that release 0.6.0 can read the chunks during an upgrade.</summary>
    public KeyRange Fingerprints => KeyRange.Prefix(_fingerprints);

    /// <summary>Reads the time and the number of a page or a chunk.</summary>
    public static bool TryParse(string key, out long until, out int number)
    {
        string[] segments = key.Split('/');
        number = 0;
        return long.TryParse(segments[^2], NumberStyles.AllowHexSpecifier, provider: null, out until)
            && int.TryParse(segments[^1], NumberStyles.AllowHexSpecifier, provider: null, out number);
    }

    /// <param name="key">Of one of the three ranges.</param>
    public IdPart PartOf(string key)
    {
        if (key.StartsWith(_pages, StringComparison.Ordinal))
        {
            return IdPart.Page;
        }

        return key.StartsWith(_chunks, StringComparison.Ordinal) ? IdPart.Chunk : IdPart.Fingerprints;
    }

    /// <summary>The pages that end at this time or later.</summary>
    public KeyRange PagesFrom(long until) => KeyRange.Between(Page(until, 0), Pages.End.ToStringUtf8());

    /// <summary>The chunks that <see cref="DeleteChunks"/> deletes.</summary>
    public KeyRange ChunksUntil(long until) => RangeUntil(_chunks, until);

    public string Page(long until, int number) => Name(_pages, until, number);

    public string Chunk(long until, int number) => Name(_chunks, until, number);

    public string FingerprintsOf(long until, int number) => Name(_fingerprints, until, number);

    public string LongReply(long until, IdHash hash) =>
        string.Create(CultureInfo.InvariantCulture, $"{_longReplies}{until:x10}/{hash.High:x16}{hash.Low:x4}");

    public RequestOp[] DeleteReplies(long until) => [DeleteUntil(_pages, until), DeleteUntil(_longReplies, until)];

    public RequestOp[] DeleteChunks(long until) => [DeleteUntil(_chunks, until), DeleteUntil(_fingerprints, until)];

    private static string Name(string folder, long until, int number) =>
        string.Create(CultureInfo.InvariantCulture, $"{folder}{until:x10}/{number:x8}");

    private static RequestOp DeleteUntil(string folder, long until) => Op.Delete(RangeUntil(folder, until));

    private static KeyRange RangeUntil(string folder, long until) =>
        KeyRange.Between(folder, string.Create(CultureInfo.InvariantCulture, $"{folder}{until + 1:x10}"));
}

internal enum IdPart
{
    Page,
    Chunk,
    Fingerprints,
}
