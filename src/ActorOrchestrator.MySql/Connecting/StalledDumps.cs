using System.Globalization;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>MariaDB marks the previous dump of a server id as killed, and begins the new one when that has ended. If
/// the previous client is frozen or cut off, its dump stays in a write until <c>net_write_timeout</c>. Only an
/// explicit <c>KILL</c> closes the socket.</summary>
internal static class StalledDumps
{
    private const int UnknownThread = 1094;

    // Connections of this user, which need no privilege, and only those that the server is already trying to end.
    private const string Find = "SELECT ID FROM information_schema.PROCESSLIST WHERE COMMAND = 'Killed' "
        + "AND STATE = 'Writing to net' AND INFO IS NULL "
        + "AND USER = (SELECT USER FROM information_schema.PROCESSLIST WHERE ID = CONNECTION_ID())";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>Waits for the first answer to a dump request, and closes stalled dumps if it is late.</summary>
    public static async Task WaitAsync(Task answer, BinlogOptions options)
    {
        using var answered = new CancellationTokenSource();
        Task closing = CloseLaterAsync(options, answered.Token);
        try
        {
            await answer.ConfigureAwait(false);
        }
        finally
        {
            await answered.CancelAsync().ConfigureAwait(false);
            await closing.ConfigureAwait(false);
        }
    }

    private static async Task CloseLaterAsync(BinlogOptions options, CancellationToken answered)
    {
        try
        {
            await Task.Delay(Patience, BinlogDefaults.ClockOf(options), answered).ConfigureAwait(false);
            using PacketChannel channel = await Dialer.OpenAsync(options, CloseAsync, answered).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (answered.IsCancellationRequested)
        {
            // The wait is over.
        }
        catch (BinlogException failure)
        {
            // The answer may be late for another reason, so the dump request keeps waiting.
            options.Logger?.StalledDumpsRemain(options.Host, options.Port, failure.Message);
        }
    }

    private static async Task<PacketChannel> CloseAsync(PacketChannel channel, CancellationToken cancellation)
    {
        foreach (string?[] row in await channel.QueryAsync(Find, cancellation).ConfigureAwait(false))
        {
            if (!ulong.TryParse(row[0], CultureInfo.InvariantCulture, out ulong id))
            {
                throw BinlogException.Corrupt("an answer lacks a number");
            }

            try
            {
                await channel.QueryAsync($"KILL CONNECTION {id}", cancellation).ConfigureAwait(false);
            }
            catch (BinlogException gone) when (gone.ServerError is UnknownThread)
            {
                // It has ended in the meantime.
            }
        }

        return channel;
    }
}
