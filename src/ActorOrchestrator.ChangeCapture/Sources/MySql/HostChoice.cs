using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>A host that can serve the feed.</summary>
/// <param name="Source">Whoever takes the host disposes of it.</param>
/// <param name="From">Null for a feed without a position.</param>
internal sealed record ChosenHost(SourceMonitor Source, Resumption.Continues? From);

/// <summary>What the other hosts are like while one is read.</summary>
/// <param name="HasBetter">Whether <see cref="HostChoice.ChooseAsync"/> would now prefer one of them.</param>
/// <param name="Rival">Set if the applications seem to write to one of them.</param>
internal sealed record HostSurvey(bool HasBetter = false, Finding? Rival = null);

/// <summary>Decides which of a feed's hosts is read: the first that has the feed's history and gets the newest
/// changes, or else the first that has the history.</summary>
internal sealed class HostChoice(ImmutableArray<BinlogOptions> hosts, SourceNeeds needs)
{
    private const string LostCode = "AO-CAP-8111";
    private const int SkippedSurveysMax = 64;

    private string? _idleAt;
    private int _skipped;
    private int _surveysToSkip;

    /// <exception cref="FeedException">None can serve it; with the reason of each.</exception>
    public async Task<ChosenHost> ChooseAsync(Cursor cursor, CancellationToken stop)
    {
        List<FeedException> failures = [];
        ChosenHost? standing = null;
        (bool ownIsLost, bool mayCatchUp) = (false, false);
        try
        {
            foreach (BinlogOptions host in hosts)
            {
                SourceMonitor? source = null;
                try
                {
                    source = await SourceMonitor.OpenAsync(host, needs, stop).ConfigureAwait(false);

                    // The replicas of a restored server get its new transactions under the old numbers, or not at all.
                    if (ownIsLost && source.State.Replication.IsStarted)
                    {
                        continue;
                    }

                    var chosen = new ChosenHost(source, await AdmitAsync(source, cursor, stop).ConfigureAwait(false));
                    if (source.State.Replication.Standstill is null)
                    {
                        source = null;
                        return chosen;
                    }

                    if (standing is null)
                    {
                        (standing, source) = (chosen, null);
                    }
                }
                catch (BinlogException failure)
                {
                    failures.Add(SourceFailures.Of(failure, host));
                }
                catch (FeedException refusal)
                {
                    failures.Add(refusal);
                    ownIsLost |= refusal.Code is LostCode && source?.Server.Id == cursor.Server;
                    mayCatchUp |= !refusal.IsFinal && source?.State.Replication.IsRunning is true;
                }
                finally
                {
                    await CloseAsync(source).ConfigureAwait(false);
                }
            }

            (ChosenHost? last, standing) = (standing, null);
            return last ?? throw Explain(failures, mayCatchUp);
        }
        finally
        {
            await CloseAsync(standing?.Source).ConfigureAwait(false);
        }
    }

    /// <summary>Resolves a start on the first host that can serve the feed from there.</summary>
    /// <exception cref="FeedException">None can; with the reason of each.</exception>
    public async Task<ResolvedStart> ResolveAsync(StartPosition start, CancellationToken stop)
    {
        List<FeedException> failures = [];
        ResolvedStart? onStoppedReplica = null;
        foreach (BinlogOptions host in hosts)
        {
            try
            {
                SourceMonitor source = await SourceMonitor.OpenAsync(host, needs, stop).ConfigureAwait(false);
                await using (source.ConfigureAwait(false))
                {
                    await AdmitAsync(source, new Cursor(), stop).ConfigureAwait(false);
                    ResolvedStart resolved = await new StartResolver(source, start)
                        .ResolveAsync(isOnlyHost: hosts.Length is 1, stop).ConfigureAwait(false);
                    if (source.State.Replication.Standstill is null)
                    {
                        return resolved;
                    }

                    // Its binlog may end long before the time that was asked for.
                    onStoppedReplica ??= resolved;
                }
            }
            catch (BinlogException failure)
            {
                failures.Add(SourceFailures.Of(failure, host));
            }
            catch (FeedException refusal)
            {
                failures.Add(refusal);
            }
        }

        if (onStoppedReplica is not null)
        {
            return onStoppedReplica;
        }

        // A host that is down must not keep a mistyped request pending.
        FeedException all = SourceFailures.OfAll(failures);
        throw failures.Exists(one => one.Code is StartPosition.Code)
            ? new FeedException(StartPosition.Code, all.Reason, all.IsFinal)
            : all;
    }

    /// <summary>A survey has found a better host, and the choice has not. A replica is often only just behind, and each
    /// attempt costs a new connection.</summary>
    public void SwitchFailed() => _surveysToSkip = _skipped = Math.Clamp(_skipped * 2, 1, SkippedSurveysMax);

    /// <param name="current">The host that is read.</param>
    /// <param name="replication">Its state.</param>
    /// <param name="cursor">How far.</param>
    /// <param name="isIdle">Whether that is the end of its log.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<HostSurvey> SurveyAsync(
        BinlogOptions current, Replication replication, Cursor cursor, bool isIdle, CancellationToken stop)
    {
        bool staysIdle = isIdle && string.Equals(_idleAt, cursor.Position, StringComparison.Ordinal);
        _idleAt = isIdle ? cursor.Position : null;
        bool maySwitch = _surveysToSkip is 0;
        _surveysToSkip = Math.Max(_surveysToSkip - 1, 0);
        foreach ((int at, BinlogOptions host) in hosts.Index().Where(other => !ReferenceEquals(other.Item, current)))
        {
            bool isPreferred = maySwitch && (replication.Standstill is not null || at < hosts.IndexOf(current));
            bool mayRival = staysIdle && !replication.IsReplica;
            if ((isPreferred || mayRival)
                && await SurveyAsync(host, replication, cursor, (isPreferred, mayRival), stop).ConfigureAwait(false)
                    is { } survey)
            {
                return survey;
            }
        }

        return new HostSurvey();
    }

    private static async Task CloseAsync(SourceMonitor? source)
    {
        if (source is not null)
        {
            await source.DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <summary>A host that has lost the history needs a person, whether or not the others come back.</summary>
    private static FeedException Explain(List<FeedException> failures, bool mayCatchUp) =>
        !mayCatchUp && failures.Find(one => one.Code is LostCode) is { } lost
            ? new FeedException(
                LostCode, string.Join(' ', failures.Where(one => one != lost).Prepend(lost).Select(one => one.Reason)))
            : SourceFailures.OfAll(failures);

    /// <exception cref="FeedException">The host cannot serve the feed, now or for good.</exception>
    private async Task<Resumption.Continues?> AdmitAsync(SourceMonitor source, Cursor cursor, CancellationToken stop)
    {
        await source.CheckTablesAsync(stop).ConfigureAwait(false);

        // A feed stops where a filter has been added, unless it accepts that. It does not move to a host with one.
        bool isOwn = hosts.Length is 1 || source.Server.Id == cursor.Server;
        if (source.Findings.Where(one => ServerCheck.Refuses(one) || (!isOwn && ServerCheck.Filters(one))).ToArray()
            is [_, ..] wrong)
        {
            bool hasGap = isOwn && cursor.Position is not null && source.Find(SourceProblem.ReplicaDoesNotLog) is { };
            string gap = hasGap ? $" Its binlog lacks replicated changes. To stay on it, {SourceAdvice.CopyAgain}" : "";
            Finding refusal =
                ServerCheck.At(source, "AO-CAP-8101", string.Join(' ', wrong.Select(one => one.Text)) + gap);
            throw new FeedException(refusal.Code, refusal.Reason);
        }

        if (cursor.Position is null)
        {
            return null;
        }

        string at = SourceFailures.AddressOf(source.Session.Options);
        var position = BinlogCheckpoint.Parse(cursor.Position);
        if (position.Gtids is not null && !source.Server.HasGtids)
        {
            throw new FeedException(
                "AO-CAP-8101",
                $"{at}: gtid_mode is not ON, but the feed's position has GTIDs. Turn it on. "
                + $"Or: {SourceAdvice.StartOver}");
        }

        // A file and an offset that were typed can only mean the one host.
        long server = cursor.Server is 0 && position.Gtids is null && isOwn ? source.Server.Id : cursor.Server;
        return await new LogHistory(source).ResumeAsync(position, server, LogProof.Parse(cursor.Proof), stop)
            .ConfigureAwait(false) switch
        {
            Resumption.Behind behind => throw new FeedException(
                "AO-CAP-8104",
                $"{at} does not have the feed's position yet: it lacks transactions of {behind.Lacking}. If they were "
                + $"lost in a failover: {SourceAdvice.OtherHistory}",
                isFinal: false),
            Resumption.Lost lost => throw new FeedException(
                LostCode,
                $"{at} does not have the history that the feed has sent; {lost.Why}. {SourceAdvice.OtherHistory}"),
            var continues => (Resumption.Continues)continues,
        };
    }

    /// <returns>Null if there is nothing to say of the host.</returns>
    private async Task<HostSurvey?> SurveyAsync(
        BinlogOptions host, Replication current, Cursor cursor, (bool IsPreferred, bool MayRival) role,
        CancellationToken stop)
    {
        try
        {
            SourceMonitor other = await SourceMonitor.OpenAsync(host, needs, stop).ConfigureAwait(false);
            await using (other.ConfigureAwait(false))
            {
                // From a primary, the way back leads only to a replica: a former primary may have all, and get no more.
                Replication its = other.State.Replication;
                bool isBetter = role.IsPreferred && its.Standstill is null && (current.IsReplica || its.IsRunning);
                bool isRival = role.MayRival && !its.IsRunning && other.Server.HasLog && other.Server.HasGtids
                    && BinlogCheckpoint.Parse(cursor.Position!).Gtids
                        ?.Contains(await other.Session.LoggedAsync(stop).ConfigureAwait(false)) is false;
                if (!isBetter && !isRival)
                {
                    return null;
                }

                await AdmitAsync(other, cursor, stop).ConfigureAwait(false);
                return new HostSurvey(isBetter, isBetter ? null : ServerCheck.At(other, "AO-CAP-8109", "It has newer "
                    + "transactions than the feed's current host, which does not replicate from it. If it is the new "
                    + "primary, make the current host its replica, or remove the current host from source.hosts."));
            }
        }
        catch (Exception unfit) when (unfit is BinlogException or FeedException)
        {
            // It cannot serve the feed. The reason is told if it is ever needed.
            return null;
        }
    }
}
