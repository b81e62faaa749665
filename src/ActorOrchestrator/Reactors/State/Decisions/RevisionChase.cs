namespace ActorOrchestrator.Reactors.State;

/// <summary>W10: what to do while the store has a revision that the watch does not deliver. Pure.</summary>
internal sealed class RevisionChase
{
    private TimeSpan? _since;

    /// <summary>Notes whether a revision is missing.</summary>
    /// <returns>Whether a chase begins; its first step is due after <see cref="Limits.ProbeAfter"/>.</returns>
    public bool Note(bool isMissing, TimeSpan now)
    {
        bool begins = isMissing && _since is null;
        _since = isMissing ? _since ?? now : null;
        return begins;
    }

    /// <returns>What to do now, and the time until the next step; null if nothing is missing any more.</returns>
    public (ChaseStep Step, TimeSpan Pause)? Next(TimeSpan now)
    {
        if (now - _since is not { } waited)
        {
            return null;
        }

        if (waited >= Limits.ResyncAfter)
        {
            _since = now;
            return (ChaseStep.Resync, Limits.ResyncAfter);
        }

        return waited >= Limits.ReconnectAfter
            ? (ChaseStep.Reconnect, Limits.ResyncAfter - waited)
            : (ChaseStep.Probe, Limits.ReconnectAfter - waited);
    }
}

/// <summary>The remedies for a missing revision, the cheapest first.</summary>
internal enum ChaseStep
{
    Probe,
    Reconnect,
    Resync,
}
