namespace ActorOrchestrator.Reactors.Txn;

/// <summary>A group that is done.</summary>
/// <param name="Origin">Whose it was.</param>
/// <param name="Name">Its name.</param>
/// <param name="Outcome">What has become of it.</param>
/// <param name="Attempts">How often it was evaluated.</param>
/// <param name="Quarantine">Whether the name is to be set aside, because the same group would fail again.</param>
internal sealed record SettledOf(
    long Origin, string Name, GroupOutcome Outcome, int Attempts, PatchGroup? Quarantine = null);
