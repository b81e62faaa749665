namespace ActorOrchestrator.Keys.Snapshots;

/// <summary>The values that could not be read when a snapshot was used: values are read late, and elsewhere than where
/// quarantine is kept.</summary>
internal sealed class MalformedReads
{
    private readonly Lock _gate = new();
    private Dictionary<EtcdKey, QuarantinedKey>? _keys;

    /// <summary>Passes a read on, and notes it if it is malformed.</summary>
    public Lookup<T> Noting<T>(Lookup<T> read)
    {
        if (read is Lookup<T>.Malformed bad)
        {
            lock (_gate)
            {
                (_keys ??= [])[bad.State.Key] =
                    new QuarantinedKey(bad.State.Key, bad.Code, bad.Reason, bad.State.ModRevision);
            }
        }

        return read;
    }

    /// <summary>What was noted since the last call.</summary>
    public ImmutableArray<QuarantinedKey> Take()
    {
        lock (_gate)
        {
            ImmutableArray<QuarantinedKey> taken = _keys is null ? [] : [.. _keys.Values];
            _keys = null;
            return taken;
        }
    }
}
