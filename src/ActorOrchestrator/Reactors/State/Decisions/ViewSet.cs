using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.Reactors.State;

/// <summary>All views of a tree, kept up to date.</summary>
internal sealed class ViewSet(ImmutableArray<ViewSlot> slots)
{
    private readonly HashSet<Type> _rebuilt = [];
    private ImmutableArray<ViewSlot> _slots = slots;

    /// <summary>The views as they are now; they never change.</summary>
    public ImmutableArray<ViewSlot> Now => _slots;

    /// <summary>Takes a change in.</summary>
    /// <param name="change">The change.</param>
    /// <param name="map">All keys, the change included: a view that throws is built anew of them.</param>
    /// <returns>The views that are broken now, with what they threw.</returns>
    public ImmutableArray<ViewSlot> Apply(in KeyChange change, KeyMap map)
    {
        ImmutableArray<ViewSlot> broken = [];
        for (int i = 0; i < _slots.Length; i++)
        {
            ViewSlot slot = _slots[i];
            if (slot.Fault is not null)
            {
                continue;
            }

            ViewSlot next = Next(slot, change, map);
            if (!ReferenceEquals(next, slot))
            {
                _slots = _slots.SetItem(i, next);
            }

            broken = next.Fault is null ? broken : broken.Add(next);
        }

        return broken;
    }

    private ViewSlot Next(ViewSlot slot, in KeyChange change, KeyMap map)
    {
        try
        {
            return slot.Apply(change);
        }
        catch (Exception fault)
        {
            return _rebuilt.Add(slot.Type) ? Rebuild(slot, map) : slot with { Fault = fault.Message };
        }
    }

    private static ViewSlot Rebuild(ViewSlot slot, KeyMap map)
    {
        try
        {
            return map.Aggregate(
                slot.Clear(), (view, state) => view.Apply(new KeyChange(state.Key, null, state, IsInitial: true)));
        }
        catch (Exception fault)
        {
            return slot with { Fault = fault.Message };
        }
    }
}
