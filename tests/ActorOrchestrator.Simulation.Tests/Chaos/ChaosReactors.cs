using System.Globalization;

namespace ActorOrchestrator.Simulation.Tests.Chaos;

/// <summary>The keys of the chaos, and who writes them.</summary>
internal static class ChaosKeys
{
    public static readonly KeyPrefix Prefix = KeyPrefix.Of("/app/");
    private static readonly KeySchema Schema = KeySchema.Under(Prefix);

    /// <summary>One for each group that was ever committed; its value proves who wrote it.</summary>
    public static readonly KeyFamily<string, string> Ops = Schema.Table<string, string>("op/{id}", Codec.Utf8);

    /// <summary>How many operations there were.</summary>
    public static readonly SingleKey<long> Total = Schema.Single("total", Codec.Int64);

    /// <summary>Fought for by all members; deleted as often as created.</summary>
    public static readonly KeyFamily<int, long> Slots = Schema.Table<int, long>("slot/{n}", Codec.Int64);
}

/// <summary>Writes groups as long as it is told to, under names that nobody else has.</summary>
internal sealed class ChaosReactor(string name, Random random, Laws laws, Func<bool> isOn) : IReactor, IDisposable
{
    private readonly HashSet<string> _open = new(StringComparer.Ordinal);
    private TickContext? _first;
    private long _made;

    /// <summary>Null unless it runs in the leader, and nobody ends a tenure behind the leader's back.</summary>
    public Tenures? Tenures { get; init; }

    public void Dispose()
    {
        if (_first is not null)
        {
            Tenures?.OnDisposed(_first);
        }
    }

    public TickResult Tick(Snapshot snapshot, TickContext context)
    {
        if (_first is null)
        {
            _first = context;
            Tenures?.OnFirstTick(context);
        }

        laws.OnTick(snapshot, context, _open);
        if (!isOn() || context.Draining)
        {
            return context.Draining ? TickResult.Finish() : TickResult.Nothing;
        }

        PatchGroup[] groups = [.. Enumerable.Range(0, random.Next(4)).Select(_ => Make(context))];
        _open.UnionWith(groups.Select(group => group.Name));
        return TickResult.Commit(groups);
    }

    private PatchGroup Make(TickContext context)
    {
        // A tree that is built anew begins with a new reactor: the name must still be new.
        string id = string.Create(CultureInfo.InvariantCulture, $"{name}-{random.Next():x}-{++_made}");
        string token = context.Fence!.CreateRevision.ToString(CultureInfo.InvariantCulture);
        PatchGroup group = PatchGroup.Named(id)
            .Mutate(ChaosKeys.Ops, id, (old, scope) =>
            {
                laws.OnPatch(id, scope.Attempt);
                return old is Lookup<string>.Absent
                    ? Patch.Set(token)
                    : Patch.Abort("APP-0001", "it has happened already");
            })
            .Mutate(ChaosKeys.Total, old => Patch.Set(old.OrElse(0) + 1));
        return WithSlot(Guarded(group), random.Next(3));
    }

    private PatchGroup Guarded(PatchGroup group) => random.Next(6) switch
    {
        0 => group.With(Isolation.ReadWriteSet),
        1 => group.With(Isolation.SerializablePrefix),
        2 => group.With(Isolation.WriteSet, AbsenceGuard.Hold),
        _ => group,
    };

    private PatchGroup WithSlot(PatchGroup group, int slot) => random.Next(8) switch
    {
        0 => group.Mutate(ChaosKeys.Slots, slot, old => old is Lookup<long>.Absent ? Patch.Set(1L) : Patch.Delete),
        1 => group.Mutate(ChaosKeys.Slots, slot, old => Patch.Set(old.OrElse(0) + 1)),
        2 => group.Require(ChaosKeys.Slots, slot, old => old is Lookup<long>.Absent
            ? Requirement.Met
            : Requirement.Retry("the slot is taken")),
        3 => group.Mutate(ChaosKeys.Slots, slot, old => old is Lookup<long>.Absent
            ? Patch.Abort("APP-0002", "no slot")
            : Patch.Unchanged),
        4 => group.Mutate(ChaosKeys.Slots, slot, _ => throw new InvalidOperationException("a faulty patch")),
        _ => group,
    };
}
