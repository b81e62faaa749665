namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>The lifecycle of a member's claim on a job. <c>docs/contributing/jobs.md</c> has its diagram.</summary>
internal enum OwnershipState
{
    Unclaimed,

    /// <summary>The request for the claim is in flight.</summary>
    Claiming,

    /// <summary>Another member has the claim, and this one watches its key.</summary>
    Contended,

    Held,

    /// <summary>The request that deletes the claim is in flight.</summary>
    Releasing,

    /// <summary>Nothing of the job is left in this member.</summary>
    Removed,
}

internal static class OwnershipTransitions
{
    /// <exception cref="InvalidOperationException">The lifecycle has no such transition.</exception>
    public static OwnershipState TransitionTo(this OwnershipState from, OwnershipState to)
    {
        bool isAllowed = from switch
        {
            OwnershipState.Unclaimed or OwnershipState.Contended =>
                to is OwnershipState.Claiming or OwnershipState.Removed,
            OwnershipState.Claiming =>
                to is OwnershipState.Held or OwnershipState.Contended or OwnershipState.Unclaimed,
            OwnershipState.Held => to is OwnershipState.Releasing or OwnershipState.Unclaimed,
            OwnershipState.Releasing => to is OwnershipState.Unclaimed,
            _ => false,
        };
        return isAllowed ? to : throw new InvalidOperationException($"A claim cannot go from {from} to {to}.");
    }

    public static bool HasClaim(this OwnershipState state) => state is OwnershipState.Held or OwnershipState.Releasing;
}
