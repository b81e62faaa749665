namespace ActorOrchestrator.Keys.Patches;

/// <summary>A snapshot with what the accepted groups of one attempt want to write.</summary>
internal sealed class Overlay(Snapshot at)
{
    private readonly Dictionary<EtcdKey, KeyState?> _accepted = [];

    public Snapshot Base => at;

    public KeyState? Find(EtcdKey key) =>
        _accepted.TryGetValue(key, out KeyState? written) ? written : at.Keys.Find(key) ?? at.Orders.Find(key);

    public void Accept(PatchScope group)
    {
        foreach ((EtcdKey key, KeyState? written) in group.Writes)
        {
            _accepted[key] = written;
        }
    }
}
