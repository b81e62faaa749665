namespace ActorOrchestrator.Tests.Jobs.Faults;

/// <summary>What all processes have told the witness, in the order of time. Pure.</summary>
internal sealed class History
{
    public static readonly TimeSpan HeartbeatInterval = TimeSpan.FromMilliseconds(100);

    private readonly TimeSpan _ttl;
    private readonly ILookup<string, TimeSpan> _heartbeats;

    public History(IEnumerable<Entry> entries, TimeSpan ttl)
    {
        _ttl = ttl;
        Entries = [.. entries.OrderBy(entry => entry.At)];
        _heartbeats = Of(Act.Heartbeat).ToLookup(beat => beat.Process, beat => beat.At, StringComparer.Ordinal);
        Jobs = [.. Entries.Where(entry => entry.Instance != 0).GroupBy(entry => entry.Job, StringComparer.Ordinal)];
    }

    public ImmutableArray<Entry> Entries { get; }

    /// <summary>For each job, what its instances did.</summary>
    public ImmutableArray<IGrouping<string, Entry>> Jobs { get; }

    /// <summary>In the order in which they had the job. That is not always the order of their first lines: a process
    /// can be frozen between its claim and the constructor.</summary>
    public static Entry[][] InstancesOf(IEnumerable<Entry> job) =>
    [
        .. job.GroupBy(entry => (entry.Process, entry.Instance)).Select(instance => instance.ToArray())
            .OrderBy(instance => instance[0].Token),
    ];

    public IEnumerable<Entry> Of(Act act) => Entries.Where(entry => entry.Act == act);

    /// <summary>Plays a store that refuses a token below the largest that it has seen for the job.</summary>
    public IEnumerable<Overtaken> RefusedWrites()
    {
        Dictionary<string, Entry> newest = new(StringComparer.Ordinal);
        foreach (Entry write in Of(Act.Wrote))
        {
            if (!newest.TryGetValue(write.Job, out Entry? first) || write.Token > first.Token)
            {
                newest[write.Job] = write;
            }
            else if (write.Token < first.Token)
            {
                yield return new Overtaken(write, first);
            }
        }
    }

    /// <summary>The last line of each instance that came after a later instance had started.</summary>
    public IEnumerable<Overtaken> Overlaps() =>
        from job in Jobs
        let instances = InstancesOf(job)
        from index in Enumerable.Range(0, instances.Length - 1)
        let next = instances.Skip(index + 1).Select(later => later[0]).MinBy(start => start.At)
        where instances[index][^1].At > next.At
        select new Overtaken(instances[index][^1], next);

    /// <summary>Whether the late process missed a heartbeat between the last renewal that its lease can have had and
    /// its late line. A process that gets no processor time is as frozen as one that got SIGSTOP.</summary>
    public bool WasFrozen(Overtaken overtaken)
    {
        (TimeSpan from, TimeSpan to) = (overtaken.By.At - _ttl, overtaken.Late.At);
        TimeSpan[] beats = [from, .. _heartbeats[overtaken.Late.Process].Where(at => at > from && at < to), to];
        return beats.Zip(beats.Skip(1), (one, next) => next - one).Any(gap => gap > 2 * HeartbeatInterval);
    }

    /// <summary>A line of an instance that comes after one of its successor.</summary>
    public sealed record Overtaken(Entry Late, Entry By);
}
