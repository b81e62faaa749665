using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Publishes events to subscribers and to the application's own actors, and restarts each of these alone.
/// </summary>
internal sealed class Listeners(ICarrier carrier, OrchestratorSetting setting, RootState state)
{
    private readonly ImmutableArray<Child> _children = [.. setting.Options.Shells.Select(actor => new Child(actor))];

    public IEnumerable<Trouble> Troubles =>
        from child in _children
        where child.OffSince is not null
        select new Trouble(
            "AO-TRE-2707", $"the actor {child.Of.Name} has failed too often", true,
            setting.Now - child.OffSince!.Value);

    private IEnumerable<Child> Waiting => _children.Where(child => child is { Actor: null, OffSince: null });

    public void StartActors()
    {
        foreach (Child child in Waiting.Where(child => child.NotBefore <= setting.Now))
        {
            string name = state.NameChild($"shell-{IdText.Escape(child.Of.Name)}");
            child.Actor = carrier.Start(name, new ActorSpec(child.Of.Make(setting.Services)));
        }

        if (Waiting.Any())
        {
            carrier.Remind<RestartDue>(Waiting.Min(child => child.NotBefore) - setting.Now);
        }
    }

    /// <summary>Publishes what happens now.</summary>
    public void Publish(OrchestratorEvent what) => Forward(what with { At = setting.Time.GetUtcNow() });

    /// <summary>Publishes what has its time already.</summary>
    public void Forward(OrchestratorEvent what)
    {
        setting.Events.Publish(what);
        foreach (Child child in _children)
        {
            child.Actor?.Tell(what, carrier.Self);
        }
    }

    /// <returns>False if it was not one of the application's actors.</returns>
    public bool OnEnded(IPeer actor)
    {
        if (_children.FirstOrDefault(child => actor.Equals(child.Actor)) is not { } ended)
        {
            return false;
        }

        ended.Actor = null;
        if (ended.Backoff.Next(setting.Now) is { } after)
        {
            ended.NotBefore = setting.Now + after;
            setting.Telemetry.ShellRestarted(ended.Of.Name, after);
            StartActors();
        }
        else
        {
            ended.OffSince = setting.Now;
            setting.Telemetry.ShellGivenUp(ended.Of.Name);
        }

        return true;
    }

    public sealed record RestartDue : IInnerMessage;

    private sealed class Child(ActorRegistration registration)
    {
        public ActorRegistration Of => registration;

        public TreeBackoff Backoff { get; } = new();

        public IPeer? Actor { get; set; }

        public TimeSpan NotBefore { get; set; }

        public TimeSpan? OffSince { get; set; }
    }
}
