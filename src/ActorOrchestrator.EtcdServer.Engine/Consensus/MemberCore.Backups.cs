using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>What a backup needs of a member.</content>
internal sealed partial class MemberCore
{
    // An election takes up to two timeouts, and one more try if the votes are split.
    private const int LeaderlessTimeoutsMax = 4;

    /// <summary>As <see cref="CatchUpAsync"/>, but a member that stays without a leader gives up.</summary>
    /// <returns>False if it has given up: what it has may be all that is left of its cluster.</returns>
    /// <exception cref="RefusedException">There is a leader, and this member has not caught up in time.</exception>
    public async Task<bool> TryCatchUpAsync(CancellationToken cancelled)
    {
        Task<RefusedException?> reading = ReadAsync();
        for (int leaderless = 0; leaderless < LeaderlessTimeoutsMax;)
        {
            try
            {
                RefusedException? refused = await reading
                    .WaitAsync(_setting.ElectionTimeout, _setting.Time, cancelled).ConfigureAwait(false);
                if (refused is null)
                {
                    return true;
                }

                if (refused.Error != EtcdErrorTexts.RequestTimedOut || Progress.Leader != 0)
                {
                    throw refused;
                }

                break;
            }
            catch (TimeoutException)
            {
                leaderless = Progress.Leader == 0 ? leaderless + 1 : 0;
            }
        }

        return false;

        // The refusal is a result, since it may come when nobody waits any more.
        async Task<RefusedException?> ReadAsync()
        {
            try
            {
                await CatchUpAsync().ConfigureAwait(false);
                return null;
            }
            catch (RefusedException refused)
            {
                return refused;
            }
        }
    }

    /// <summary>Everything that is applied now, for a backup.</summary>
    /// <param name="isConfirmed">What <see cref="TryCatchUpAsync"/> has returned.</param>
    /// <exception cref="RefusedException">The member has stopped.</exception>
    public async Task<StoreContent> ReadContentAsync(bool isConfirmed)
    {
        using StateImage image = await InSectionAsync(() => Picture().Image).ConfigureAwait(false);
        StoreContent content = image.ToBackup();
        if (!isConfirmed)
        {
            RecoveryLog.UnconfirmedBackup(_setting.Log, "AO-RFT-6031", content.Revision);
        }

        return content;
    }
}
