namespace ActorOrchestrator.EtcdServer.Leases;

/// <summary>Leases by deadline, then by id.</summary>
internal sealed class LeaseHeap
{
    // Fewer levels than with two, and the children of a slot lie side by side.
    private const int Width = 4;

    private (long Deadline, Lease Lease)[] _slots = new (long, Lease)[Width];
    private int _count;

    /// <summary>The next one that ends; null if there is none.</summary>
    public Lease? First => _count == 0 ? null : _slots[0].Lease;

    /// <summary>Puts a lease where its deadline belongs, whether it is in already or not.</summary>
    public void Put(Lease lease)
    {
        if (lease.Place < 0)
        {
            if (_count == _slots.Length)
            {
                Array.Resize(ref _slots, 2 * _count);
            }

            lease.Place = _count++;
        }

        Settle(lease.Place, (lease.Deadline, lease));
    }

    /// <summary>Takes a lease out that is in.</summary>
    public void Remove(Lease lease)
    {
        int place = lease.Place;
        lease.Place = -1;
        (long, Lease) last = _slots[--_count];
        _slots[_count] = default;
        if (place < _count)
        {
            Settle(place, last);
        }
    }

    /// <summary>Takes all out.</summary>
    public void Clear()
    {
        foreach ((_, Lease lease) in _slots.AsSpan(0, _count))
        {
            lease.Place = -1;
        }

        _slots = new (long, Lease)[Width];
        _count = 0;
    }

    private static bool IsBefore(in (long Deadline, Lease Lease) one, in (long Deadline, Lease Lease) other) =>
        one.Deadline < other.Deadline || (one.Deadline == other.Deadline && one.Lease.Id < other.Lease.Id);

    // The slot at this place is free: others move into it until the right one is.
    private void Settle(int place, (long Deadline, Lease Lease) slot)
    {
        while (place > 0 && IsBefore(slot, _slots[(place - 1) / Width]))
        {
            place = Move((place - 1) / Width, place);
        }

        while (FirstChild(place) is var child and > 0 && IsBefore(_slots[child], slot))
        {
            place = Move(child, place);
        }

        _slots[place] = slot;
        slot.Lease.Place = place;
    }

    private int Move(int from, int to)
    {
        _slots[to] = _slots[from];
        _slots[to].Lease.Place = to;
        return from;
    }

    // The child that ends first; 0 if there is none.
    private int FirstChild(int place)
    {
        int first = (place * Width) + 1;
        if (first >= _count)
        {
            return 0;
        }

        int end = Math.Min(first + Width, _count);
        for (int child = first + 1; child < end; child++)
        {
            first = IsBefore(_slots[child], _slots[first]) ? child : first;
        }

        return first;
    }
}
