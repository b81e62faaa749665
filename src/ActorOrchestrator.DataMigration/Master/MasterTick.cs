using System.Globalization;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Master;

/// <summary>All that a component may look at in one tick.</summary>
/// <param name="component">Whose tick it is.</param>
/// <param name="keys">The keys of the cluster.</param>
/// <param name="snapshot">All of them at one revision.</param>
/// <param name="options">How the cluster behaves.</param>
internal sealed class MasterTick(string component, DmKeys keys, Snapshot snapshot, MigrationOptions options)
{
    private int _journaled;
    private ImmutableHashSet<string> _touched = [with(StringComparer.Ordinal)];

    public DmKeys Keys => keys;

    public Snapshot Snapshot => snapshot;

    public MigrationOptions Options => options;

    /// <summary>The wall clock, to be compared with times in the store.</summary>
    public required DateTimeOffset Now { get; init; }

    /// <summary>The create revision of the leader's key: it grows from leader to leader.</summary>
    public required long Term { get; init; }

    /// <summary>The revision of the first snapshot of this tenure (M10).</summary>
    public required long FirstRevision { get; init; }

    /// <summary>What has become of the component's groups since its last tick, by their names without the component's.
    /// </summary>
    public ImmutableArray<SettledGroup> Settled { get; init; } = [];

    /// <summary>Whether a command of this tick changes a resource, such as <c>source:s1</c>.</summary>
    public bool IsTouched(string resource) => _touched.Contains(resource);

    /// <summary>The same tick, after commands that change these resources.</summary>
    public MasterTick Touching(ImmutableHashSet<string> resources)
    {
        _touched = resources;
        return this;
    }

    /// <summary>Begins a group of the component.</summary>
    public PatchGroup Group(string name) => PatchGroup.Named($"{component}/{name}");

    /// <summary>Writes a decision into the journal, in the group that carries it out.</summary>
    /// <param name="group">The group.</param>
    /// <param name="subject">What it is about, such as <c>source:s1</c>.</param>
    /// <param name="cause">Why, in a sentence.</param>
    /// <param name="explain">What else was possible, and why it was not chosen; at most 20 lines are kept.</param>
    public PatchGroup Journaled(
        PatchGroup group, string subject, string cause, ImmutableArray<string> explain = default) =>
        Journaled(group, [subject], cause, explain);

    /// <inheritdoc cref="Journaled(PatchGroup, string, string, ImmutableArray{string})"/>
    /// <param name="group">The group.</param>
    /// <param name="subjects">What it is about, such as <c>source:s1</c>.</param>
    /// <param name="cause">Why, in a sentence.</param>
    /// <param name="explain">If there are several subjects, the cause of each.</param>
    public PatchGroup Journaled(
        PatchGroup group, ImmutableArray<string> subjects, string cause, ImmutableArray<string> explain)
    {
        // Every commit moves the revision, so no two decisions that are carried out have the same id.
        string id = string.Create(
            CultureInfo.InvariantCulture, $"{snapshot.Revision:D19}-{component}-{++_journaled:D5}");
        string subject = string.Join(", ", subjects);
        var entry = new JournalRecord(Now.ToUnixTimeMilliseconds(), Term, component, subject, cause)
        {
            Subjects = subjects.Length > 1 ? subjects : [],
            Explain = explain.IsDefault ? [] : [.. explain.Take(Limits.JournalLines)],
        };
        return group.Mutate(keys.Journal, id, _ => Patch.Set(entry));
    }
}
