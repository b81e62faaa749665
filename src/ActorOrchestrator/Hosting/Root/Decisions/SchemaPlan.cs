using System.Globalization;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>What the version of the stored keys means for this program. Pure.</summary>
internal static class SchemaPlan
{
    /// <param name="stored">What the version key says.</param>
    /// <param name="own">Of this program.</param>
    /// <param name="mayMigrate">Whether this process leads, or nobody ever does.</param>
    /// <param name="older">The processes that may still write in an older version.</param>
    public static SchemaStep Decide(StoredSchema stored, long own, bool mayMigrate, OlderProcesses older) =>
        stored switch
        {
            _ when stored.Target > own => SchemaStep.Refuse,
            _ when stored.Version == own => SchemaStep.Go,
            _ when !mayMigrate => SchemaStep.Wait,

            // Since it began, no older program has started to work.
            _ when stored.Target == own || older.Names.IsEmpty => SchemaStep.Migrate,
            _ => older.HasCandidate ? SchemaStep.GiveWay : SchemaStep.Wait,
        };

    /// <summary>How the progress of a migration is stored.</summary>
    public static string Progress(long from, long to, int step) =>
        string.Create(CultureInfo.InvariantCulture, $"{from}>{to}#{step}");

    /// <summary>The step that is next, given the stored progress.</summary>
    /// <remarks>The steps to a later version begin with those to an earlier one, so it goes on where that has stopped.
    /// </remarks>
    public static int NextStep(string progress, long from, long to) =>
        progress.Split('#') is [var versions, var step]
        && StoredSchema.Parse(versions) is { } begun && begun.Version == from && begun.Target <= to
        && int.TryParse(step, CultureInfo.InvariantCulture, out int done)
            ? done + 1
            : 0;
}

/// <summary>The value of the version key: <c>2</c>, or <c>2&gt;3</c> from the first step of a migration to its last.
/// </summary>
/// <remarks>Release 0.2.0 cannot read the second form, and waits: so it, too, keeps off half-migrated keys.</remarks>
/// <param name="Version">0 if none is stored.</param>
/// <param name="Target">Above <paramref name="Version"/> while a migration is under way; else equal to it.</param>
internal readonly record struct StoredSchema(long Version, long Target)
{
    /// <returns>Null if it is neither form.</returns>
    public static StoredSchema? Parse(string text) => text.Split('>').Select(Number).ToArray() switch
    {
        [{ } version] => new StoredSchema(version, version),
        [{ } from, { } to] when to > from => new StoredSchema(from, to),
        _ => null,
    };

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Version}{(Target > Version ? $">{Target}" : "")}");

    private static long? Number(string text) =>
        long.TryParse(text, CultureInfo.InvariantCulture, out long number) ? number : null;
}

/// <summary>The processes that a migration waits for.</summary>
/// <param name="Names">Their member ids.</param>
/// <param name="HasCandidate">Whether one of them stands in the election.</param>
internal sealed record OlderProcesses(ImmutableArray<string> Names, bool HasCandidate)
{
    public static OlderProcesses None { get; } = new([], HasCandidate: false);

    /// <summary>A session is older if it has declared an older version, or if it is a member's and has declared none:
    /// members that work on the stored version, those of release 0.2.0 among them, say nothing.</summary>
    /// <param name="own">The version of this program.</param>
    /// <param name="members">The members that may work; none before a version is stored.</param>
    /// <param name="declared">The versions that sessions have declared.</param>
    /// <param name="candidates">The leases in the election.</param>
    public static OlderProcesses Of(
        long own, IEnumerable<(long Lease, string Name)> members,
        IReadOnlyCollection<(long Lease, string Name, long Version)> declared, IEnumerable<long> candidates)
    {
        HashSet<long> known = [.. declared.Select(one => one.Lease)];
        (long Lease, string Name)[] older =
        [
            .. members.Where(member => !known.Contains(member.Lease)),
            .. declared.Where(one => one.Version < own).Select(one => (one.Lease, one.Name)),
        ];
        return new OlderProcesses(
            [.. older.Select(one => one.Name).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)],
            candidates.Intersect(older.Select(one => one.Lease)).Any());
    }
}

/// <summary>What is to be done.</summary>
internal enum SchemaStep
{
    /// <summary>The keys are as this program understands them.</summary>
    Go,

    /// <summary>Somebody else migrates them, or older processes still use them.</summary>
    Wait,

    /// <summary>This process leads and cannot work yet, and an older one could: it goes to the end of the queue.
    /// </summary>
    GiveWay,

    /// <summary>This process migrates them.</summary>
    Migrate,

    /// <summary>They are of a newer program: this one must not touch them.</summary>
    Refuse,
}
