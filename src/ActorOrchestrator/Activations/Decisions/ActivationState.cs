namespace ActorOrchestrator.Activations;

/// <summary>The lifecycle of an activation. <c>docs/contributing/jobs.md</c> has its diagram.</summary>
internal enum ActivationState
{
    /// <summary>There is no instance.</summary>
    Idle,

    Running,

    /// <summary>The instance is to stop, after the messages that were accepted for it and its open delivery.</summary>
    Draining,

    /// <summary>The instance has got the stop message, and may still save.</summary>
    Stopping,

    /// <summary>The instance may not save any more, and its code has yet to end.</summary>
    Aborting,

    /// <summary>The code has ended, and its services are being disposed of.</summary>
    Disposing,
}

internal static class ActivationTransitions
{
    /// <exception cref="InvalidOperationException">The lifecycle has no such transition.</exception>
    public static ActivationState TransitionTo(this ActivationState from, ActivationState to)
    {
        bool isAllowed = to switch
        {
            ActivationState.Running => from is ActivationState.Idle,
            ActivationState.Draining => from is ActivationState.Running,
            ActivationState.Stopping => from is ActivationState.Draining,
            ActivationState.Aborting => from.IsActive(),
            ActivationState.Disposing => from.RunsCode(),
            ActivationState.Idle => from is ActivationState.Disposing,
            _ => false,
        };
        return isAllowed ? to : throw new InvalidOperationException($"An activation cannot go from {from} to {to}.");
    }

    public static bool IsStoppingGracefully(this ActivationState state) =>
        state is ActivationState.Draining or ActivationState.Stopping;

    public static bool IsActive(this ActivationState state) =>
        state is ActivationState.Running || state.IsStoppingGracefully();

    public static bool RunsCode(this ActivationState state) => state.IsActive() || state is ActivationState.Aborting;
}
