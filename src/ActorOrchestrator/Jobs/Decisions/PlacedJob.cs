namespace ActorOrchestrator.Jobs;

/// <summary>The keys of one job, as the leader knows them.</summary>
internal sealed class PlacedJob(string path) : Placeable(path)
{
    // Longer than a rolling restart takes; older displacements say nothing about the next one.
    private static readonly TimeSpan HopMemory = TimeSpan.FromMinutes(30);

    public JobSpec? Spec { get; private set; }

    /// <summary>Of the last spec that it had.</summary>
    public long Revision { get; private set; }

    public Claim? Claim { get; set; }

    public List<(string? Member, Assignment Value)> Places { get; } = [];

    /// <summary>A deleted job needs a member that removes its keys, in case its holder dies first.</summary>
    public bool NeedsMember => Spec is { ShouldRun: true } or { Deleted: true };

    /// <summary>Whether it is assigned to a member that has not claimed it yet.</summary>
    public bool IsMoving { get; private set; }

    /// <summary>When its hops and failures stop counting; null if it has none.</summary>
    public DateTimeOffset? HistoryExpiresAt { get; private set; }

    public void Want(JobSpec? spec, long? revision)
    {
        (Spec, Revision) = (spec, revision ?? Revision);
        (Weight, Needs, Pin) = spec is { Deleted: false } ? (spec.Weight, spec.Needs ?? [], spec.Pin) : (0, [], null);
    }

    /// <summary>Computes what placement needs from the claim and the assignment.</summary>
    public void Refresh(DateTimeOffset now)
    {
        (Member, Assignment? place) = Places.FirstOrDefault();
        Assignment? recent = now - place?.At < HopMemory ? place : null;
        bool isInPlace = string.Equals(Member, Claim?.Member, StringComparison.Ordinal);
        Hops = recent?.Hops ?? 0;
        FailedOn = recent?.FailedOn ?? [];
        HistoryExpiresAt = Hops > 0 || FailedOn.Length > 0 ? recent!.At + HopMemory : null;
        WhyWaiting = Member is null ? place?.Why : null;
        IsFailing = isInPlace && Claim is { IsFailing: true } && Spec is { ShouldRun: true };
        IsClaimed = Claim is not null;
        IsImmovable = Claim is { IsImmovable: true };
        IsMoving = NeedsMember && Member is not null && !isInPlace;
    }
}
