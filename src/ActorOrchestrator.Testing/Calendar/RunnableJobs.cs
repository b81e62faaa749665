using System.Globalization;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Calendar;

/// <summary>The jobs and partitions that the members of a group can run, and who has them. Pure.</summary>
/// <remarks>It depends only on specs and claims, which rarely change while the calendar advances. So one serves many
/// steps, and a kind of entities that a test does not use costs next to nothing.</remarks>
internal sealed class RunnableJobs
{
    private readonly JobKeys _keys;
    private readonly KeyState[] _sources;

    public RunnableJobs(CalendarGroup group, KeyMap stored)
    {
        _keys = group.Keys;
        _sources = [.. SourcesIn(stored)];
        foreach (KeyState state in _sources)
        {
            if (_keys.Specs.TryParse(state.Key, out string? path))
            {
                KeyState? claim = stored.Find(_keys.Claims.At(path).Key);
                Add(new StoredJob(_keys, path, state, claim, ReportKey: null, Checkpoint: null), group.Members, stored);
            }
        }
    }

    /// <summary>The path of one that no running member has taken; null if all are taken.</summary>
    public string? Unclaimed { get; private set; }

    /// <summary>Those that are no partitions.</summary>
    public List<(string Path, CalendarMember Owner)> Jobs { get; } = [];

    /// <summary>For each kind of entities, whether a member can run each of its partitions.</summary>
    public Dictionary<string, bool[]> Partitions { get; } = new(StringComparer.Ordinal);

    public EntityKeys EntitiesOf(string kind) => new(new EntityInboxKeys(_keys.Inbox.Root), kind);

    public bool IsCurrent(KeyMap stored) => SourcesIn(stored).SequenceEqual(_sources, ReferenceEqualityComparer.Instance);

    private IEnumerable<KeyState> SourcesIn(KeyMap stored) =>
        stored.Below(ByteString.CopyFromUtf8(JobKeys.PrefixOf(_keys.Specs)))
            .Concat(stored.Below(ByteString.CopyFromUtf8(JobKeys.PrefixOf(_keys.Claims))));

    private void Add(StoredJob job, CalendarMember[] members, KeyMap stored)
    {
        if (job.Spec is not { ShouldRun: true } spec || !members.Any(member => member.CanRun(job.Path, spec)))
        {
            return;
        }

        string? holder = job.Claim?.Member;
        if (Array.Find(members, member => member.Id.Equals(holder, StringComparison.Ordinal)) is not { } owner)
        {
            Unclaimed ??= job.Path;
            return;
        }

        // The layout of a kind is stored before its partitions, and never changes.
        var address = JobAddress.FromPath(job.Path);
        if (!Partitions.TryGetValue(address.Kind, out bool[]? runs))
        {
            int count = EntityKeys.PartitionsOf(stored.Find(EtcdKey.Of(EntitiesOf(address.Kind).Layout))?.Value);
            if (count == 0)
            {
                Jobs.Add((job.Path, owner));
                return;
            }

            runs = new bool[count];
            Partitions[address.Kind] = runs;
        }

        if (int.TryParse(address.Id, CultureInfo.InvariantCulture, out int number) && number >= 0 && number < runs.Length)
        {
            runs[number] = true;
        }
    }
}
