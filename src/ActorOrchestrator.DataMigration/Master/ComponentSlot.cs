namespace ActorOrchestrator.DataMigration.Master;

/// <summary>A component, and what it has thrown.</summary>
internal sealed class ComponentSlot(IComponent component)
{
    private static readonly TimeSpan First = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Last = TimeSpan.FromSeconds(30);

    private TimeSpan _pause = First;
    private TimeSpan _notBefore;

    public string Name => component.Name;

    /// <summary>What it threw last; null while it works.</summary>
    public Exception? Fault { get; private set; }

    public Ruling? Rule(MigrationCommand command, MasterTick tick)
    {
        try
        {
            return component.Rule(command, tick);
        }
        catch (Exception fault)
        {
            return new Ruling.Refuse(
                "AO-MST-4305", $"The {Name} component of the leader failed on this command: {fault.Message} "
                + "Nothing has changed. Its log has the details.");
        }
    }

    public ComponentPlan Reconcile(MasterTick tick, TimeSpan elapsed)
    {
        if (Fault is not null && elapsed < _notBefore)
        {
            return new ComponentPlan([], _notBefore - elapsed);
        }

        try
        {
            ComponentPlan plan = component.Reconcile(tick);
            (Fault, _pause) = (null, First);
            return plan;
        }
        catch (Exception fault)
        {
            // A defect here must not take the leadership, and with it the means to repair, from the operator.
            Fault = fault;
            _notBefore = elapsed + _pause;
            ComponentPlan later = new([], _pause);
            _pause = _pause * 2 < Last ? _pause * 2 : Last;
            return later;
        }
    }
}
