namespace ActorOrchestrator.Reactors.State;

/// <summary>Groups, by name, that would fail again. Pure.</summary>
internal sealed class GroupQuarantine
{
    private readonly Dictionary<string, Aside> _asides = new(StringComparer.Ordinal);

    // How many groups name a key: most events are of keys that none does, and must not look through all groups.
    private readonly Dictionary<EtcdKey, int> _named = [];

    public int Count => _asides.Count;

    public ImmutableArray<QuarantinedGroup> List(TimeSpan now) =>
    [
        .. _asides.Select(one => new QuarantinedGroup(
            one.Key, one.Value.Code, one.Value.Reason, one.Value.Until > now ? one.Value.Until - now : TimeSpan.Zero)),
    ];

    /// <summary>Sets a group aside; each time for longer.</summary>
    public void Add(PatchGroup group, string code, string reason, TimeSpan now, bool isForbidden = false)
    {
        int tries = _asides.GetValueOrDefault(group.Name) is { } before ? before.Tries + 1 : 0;
        Release(group.Name);
        if (_asides.Count >= Limits.Quarantined)
        {
            Release(_asides.MinBy(one => one.Value.Until).Key);
        }

        TimeSpan pause = Backoff.Doubled(Limits.FaultFirst, Limits.FaultLast, tries);
        var aside = new Aside(code, reason, [.. group.Steps.Select(step => step.Key)], now + pause, tries)
        {
            IsForbidden = isForbidden,
        };
        _asides.Add(group.Name, aside);
        foreach (EtcdKey key in aside.Keys)
        {
            _named[key] = _named.GetValueOrDefault(key) + 1;
        }
    }

    /// <summary>The outcome of a group that is not evaluated; null if it may be tried.</summary>
    public GroupOutcome.Rejected? RefusalOf(string name, TimeSpan now) =>
        _asides.GetValueOrDefault(name) is { } aside && aside.Until > now
            ? new GroupOutcome.Rejected("AO-TXN-3015", $"{aside.Code}: {aside.Reason}")
            {
                IsForbidden = aside.IsForbidden,
            }
            : null;

    /// <summary>The group has not failed, or one of its keys is another one now.</summary>
    public void Release(string name)
    {
        foreach (EtcdKey key in _asides.Remove(name, out Aside? aside) ? aside.Keys : [])
        {
            if (--_named[key] == 0)
            {
                _named.Remove(key);
            }
        }
    }

    public int ReleaseAll()
    {
        int count = _asides.Count;
        _asides.Clear();
        _named.Clear();
        return count;
    }

    /// <summary>What a group was refused for may be gone with the change of a key.</summary>
    public void OnChange(EtcdKey key)
    {
        if (!_named.ContainsKey(key))
        {
            return;
        }

        foreach (string name in _asides.Where(one => one.Value.Keys.Contains(key)).Select(one => one.Key).ToArray())
        {
            Release(name);
        }
    }

    private sealed record Aside(
        string Code, string Reason, ImmutableHashSet<EtcdKey> Keys, TimeSpan Until, int Tries)
    {
        public bool IsForbidden { get; init; }
    }
}
