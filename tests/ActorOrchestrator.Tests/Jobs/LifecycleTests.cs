using ActorOrchestrator.Activations;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Jobs.Ownership;

namespace ActorOrchestrator.Tests.Jobs;

/// <summary>
/// Goal: the lifecycles allow exactly the transitions that the contributors' page shows.
/// Method: every pair of states is tried.
/// </summary>
public sealed class LifecycleTests
{
    [Fact]
    public void An_activation_follows_its_diagram() => Check<ActivationState>(ActivationTransitions.TransitionTo);

    [Fact]
    public void A_claim_follows_its_diagram() => Check<OwnershipState>(OwnershipTransitions.TransitionTo);

    [Fact]
    public void An_entity_follows_its_diagram() => Check<EntityPhase>(EntityPhases.TransitionTo, "entities.md");

    private static void Check<TState>(Func<TState, TState, TState> transition, string file = "jobs.md")
        where TState : struct, Enum
    {
        string page = File.ReadAllText(Checkout.PathOf($"docs/contributing/{file}"));
        foreach (TState from in Enum.GetValues<TState>())
        {
            foreach (TState to in Enum.GetValues<TState>())
            {
                if (page.Contains($" {from} --> {to}:", StringComparison.Ordinal))
                {
                    Assert.Equal(to, transition(from, to));
                }
                else
                {
                    Assert.Throws<InvalidOperationException>(() => transition(from, to));
                }
            }
        }
    }
}
