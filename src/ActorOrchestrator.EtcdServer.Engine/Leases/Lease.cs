namespace ActorOrchestrator.EtcdServer.Leases;

/// <summary>One lease: what was granted, what is left of it, and its keys.</summary>
/// <param name="id">Any number but 0.</param>
/// <param name="ttl">The granted time in seconds.</param>
internal sealed class Lease(long id, long ttl)
{
    /// <summary>The deadline of a lease that does not end here, because this member does not lead.</summary>
    public const long Never = long.MaxValue;

    // Null, the only key, or a set of several: most leases have one.
    private object? _keys;

    // The last rule that all keys have passed, for as long as new keys pass it too.
    private Predicate<ReadOnlySpan<byte>>? _passed;

    /// <summary>Any number but 0.</summary>
    public long Id => id;

    /// <summary>The granted time in seconds.</summary>
    public long Ttl => ttl;

    /// <summary>What was left at the last checkpoint, in seconds: the time that the next leader gives it. 0 if that is
    /// all of it.</summary>
    public long Remaining { get; set; }

    /// <summary>Whether the next leader may give it less than its full time: a checkpoint was applied, or is on its
    /// way.</summary>
    public bool IsCheckpointed { get; set; }

    /// <summary>When it is over, in ticks of the table's clock.</summary>
    public long Deadline { get; set; } = Never;

    /// <summary>Where it stands in the heap; −1 if it does not.</summary>
    public int Place { get; set; } = -1;

    /// <summary>Adds a key, if it is not there.</summary>
    public void Attach(ReadOnlySpan<byte> key)
    {
        if (_passed?.Invoke(key) is false)
        {
            _passed = null;
        }

        switch (_keys)
        {
            case null:
                _keys = key.ToArray();
                break;
            case HashSet<byte[]> several:
                several.GetAlternateLookup<ReadOnlySpan<byte>>().Add(key);
                break;
            case byte[] one when !key.SequenceEqual(one):
                _keys = new HashSet<byte[]>(KeyBytes.Comparer) { one, key.ToArray() };
                break;
        }
    }

    /// <summary>Takes a key out, if it is there.</summary>
    public void Detach(ReadOnlySpan<byte> key)
    {
        bool isEmpty = _keys switch
        {
            byte[] one => key.SequenceEqual(one),
            HashSet<byte[]> several =>
                several.GetAlternateLookup<ReadOnlySpan<byte>>().Remove(key) && several.Count == 0,
            _ => false,
        };
        if (isEmpty)
        {
            _keys = null;
        }
    }

    /// <summary>Whether all keys pass a rule. Asking again with the same rule looks at no key.</summary>
    /// <param name="rule">Its answer for a key never changes.</param>
    public bool AllKeysPass(Predicate<ReadOnlySpan<byte>> rule)
    {
        foreach (byte[] key in ReferenceEquals(rule, _passed) ? [] : CopyKeys())
        {
            if (!rule(key))
            {
                return false;
            }
        }

        _passed = rule;
        return true;
    }

    /// <summary>The keys, in no order.</summary>
    public byte[][] CopyKeys() => _keys switch
    {
        byte[] one => [one],
        HashSet<byte[]> several => [.. several],
        _ => [],
    };
}
