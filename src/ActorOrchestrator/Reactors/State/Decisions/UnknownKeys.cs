namespace ActorOrchestrator.Reactors.State;

/// <summary>Counts keys that have none of the forms that the program knows. They stay in the snapshot: a newer
/// program may have written them. Pure.</summary>
internal sealed class UnknownKeys(ImmutableArray<KeySchema> schemas)
{
    private readonly List<EtcdKey> _new = [];

    public int Count { get; private set; }

    /// <param name="key">A user's key.</param>
    /// <param name="wasThere">Before its change.</param>
    /// <param name="isThere">Since then.</param>
    public void Note(EtcdKey key, bool wasThere, bool isThere)
    {
        if (wasThere == isThere || !IsUnknown(key))
        {
            return;
        }

        Count += isThere ? 1 : -1;
        if (isThere)
        {
            _new.Add(key);
        }
    }

    /// <summary>Those that have appeared since the last call.</summary>
    public ImmutableArray<EtcdKey> TakeNew()
    {
        ImmutableArray<EtcdKey> taken = [.. _new];
        _new.Clear();
        return taken;
    }

    private bool IsUnknown(EtcdKey key)
    {
        bool isBelow = false;
        foreach (KeySchema schema in schemas)
        {
            if (schema.Knows(key))
            {
                return false;
            }

            isBelow |= schema.Prefix.Contains(key);
        }

        return isBelow;
    }
}
