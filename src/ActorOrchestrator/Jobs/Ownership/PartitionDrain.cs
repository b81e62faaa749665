namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Decides when the reassigned partitions of a draining member stop. Each serves calls until its turn.
/// </summary>
internal sealed class PartitionDrain
{
    private readonly List<HeldJob> _waiting = [];
    private readonly PartitionMoves _moves = new();
    private TimeSpan _beganAt;
    private double _partitionsPerSecond;
    private int _stopped;

    public bool HasWaiting => _waiting.Exists(partition => partition.IsRunning);

    /// <param name="time">After this time, all partitions must have been asked to stop.</param>
    public void Begin(int partitions, TimeSpan now, TimeSpan time)
    {
        _beganAt = now;
        _partitionsPerSecond = partitions / time.TotalSeconds;
    }

    public void OnUnassigned(HeldJob partition) => _waiting.Add(partition);

    public void OnOpenedElsewhere(string path) => _moves.Remove(path);

    /// <param name="kindsElsewhere">See <see cref="OtherMembers.KindsOfStayingMembers"/>.</param>
    /// <returns>The partitions that must be stopped now.</returns>
    public List<HeldJob> TakeDue(TimeSpan now, HashSet<string>? kindsElsewhere)
    {
        _moves.AdvanceTo(now);
        _waiting.RemoveAll(partition => !partition.IsRunning);

        // If the next owners are too slow, the partitions that are left at the deadline would all pause together. So
        // the drain never falls behind an even pace.
        int atEvenPace = (int)((now - _beganAt).TotalSeconds * _partitionsPerSecond);
        List<HeldJob> due = [];
        foreach (HeldJob partition in _waiting)
        {
            string kind = partition.Address.Kind;
            if (kindsElsewhere?.Contains(kind) is false)
            {
                due.Add(partition); // No member will open it.
            }
            else if (_stopped + due.Count < atEvenPace || _moves.RoomFor(kind) > 0)
            {
                _moves.Add(partition.Address);
                due.Add(partition);
            }
        }

        _stopped += due.Count;
        return due;
    }
}
