using System.Text;
using ActorOrchestrator.MySql.Decoding;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>One connection on which a server sends its log.</summary>
internal sealed class DumpConnection(
    PacketChannel channel, BinlogOptions options, ServerFacts server, BinlogCheckpoint start, BinlogCheckpoint? end)
    : IDisposable
{
    private const byte SemiSyncMark = 0xef;

    private readonly EventDecoder _decoder = new(server, options, start);
    private bool _owesAcknowledgement;
    private bool _hasEnded;

    public ServerFacts Server => server;

    /// <summary>The place after the transactions that were decoded.</summary>
    public BinlogCheckpoint Checkpoint => _decoder.Transactions.Checkpoint;

    public long FileCreatedAt => _decoder.Transactions.FileCreatedAt;

    public static Task<DumpConnection> OpenAsync(
        BinlogOptions options, BinlogCheckpoint? start, ServerFacts? previous, CancellationToken cancellation) =>
        Dialer.OpenAsync(
            options, (channel, limit) => StartAsync(channel, options, start, previous, limit), cancellation);

    public async ValueTask<BinlogEvent?> ReadAsync(CancellationToken cancellation)
    {
        BinlogEvent? next;
        while ((next = _decoder.Next()) is null && !_hasEnded)
        {
            await ReceiveAsync(cancellation).ConfigureAwait(false);
        }

        return next;
    }

    public void Dispose()
    {
        channel.Dispose();
        _decoder.Dispose();
    }

    private static async Task<DumpConnection> StartAsync(
        PacketChannel channel,
        BinlogOptions options,
        BinlogCheckpoint? start,
        ServerFacts? previous,
        CancellationToken cancellation)
    {
        // A global limit would cut the answers short, and a forced character set would recode them.
        await channel.QueryAsync("SET NAMES utf8mb4, sql_select_limit = 65535, sql_big_selects = ON", cancellation)
            .ConfigureAwait(false);
        ServerProfile profile = await ServerProfile.ReadAsync(channel.TextsAsync, cancellation).ConfigureAwait(false);
        ServerFacts server = await ServerFacts.ReadAsync(channel, profile, options, cancellation).ConfigureAwait(false);
        if (previous is not null && start?.Gtids is null
            && (previous.Info.ServerId, previous.Uuid) != (server.Info.ServerId, server.Uuid))
        {
            throw new BinlogException(
                BinlogErrorKind.ServerChanged,
                $"Another server (id {server.Info.ServerId}, before {previous.Info.ServerId}) answers at this address, "
                    + $"where {start} has no meaning. Connect to the first server, or start by GTID.");
        }

        BinlogCheckpoint? end = null;
        if (options.StopAtEnd)
        {
            // To tell its GTIDs, a busy MariaDB reads a whole file.
            end = start is { Gtids: null }
                ? new((await profile.LogStatusAsync(channel.TextsAsync, cancellation).ConfigureAwait(false)).End, null)
                : await profile.EndAsync(channel.TextsAsync, cancellation).ConfigureAwait(false);
        }

        start ??= end ?? await profile.EndAsync(channel.TextsAsync, cancellation).ConfigureAwait(false);
        await channel.QueryAsync(DumpRequest.Settings(options, server, start), cancellation).ConfigureAwait(false);
        await RegisterAsync(channel, options, cancellation).ConfigureAwait(false);
        await channel.CommandAsync(DumpRequest.Dump(options, server.Info, start), cancellation).ConfigureAwait(false);
        channel.ChecksSequence = !options.SemiSync;

        // A server that accepts the start sends the file's name and its format.
        var connection = new DumpConnection(channel, options, server, start, end);
        Task first = connection.ReceiveAsync(cancellation).AsTask();
        await (profile.IsMariaDb ? StalledDumps.WaitAsync(first, options) : first).ConfigureAwait(false);
        await connection.ReceiveAsync(cancellation).ConfigureAwait(false);
        return connection;
    }

    private static async Task RegisterAsync(
        PacketChannel channel, BinlogOptions options, CancellationToken cancellation)
    {
        try
        {
            await channel.CommandAsync(DumpRequest.Register(options), cancellation).ConfigureAwait(false);
            await channel.ReadAsync(Limits.LoginBytesMax, cancellation).ConfigureAwait(false);
        }
        catch (BinlogException error) when (error.Kind == BinlogErrorKind.AccessDenied)
        {
            // Here the servers report a missing privilege with the number of a wrong password.
            const BinlogErrorKind Kind = BinlogErrorKind.MissingPrivilege;
            throw new BinlogException(Kind, ServerErrors.Advice(Kind), error) { ServerError = error.ServerError };
        }
    }

    private async ValueTask ReceiveAsync(CancellationToken cancellation)
    {
        if (_owesAcknowledgement)
        {
            (string file, long offset) = _decoder.Position;
            byte[] reply = [SemiSyncMark, .. Little.Bytes((ulong)offset, 8), .. Encoding.UTF8.GetBytes(file)];
            await channel.CommandAsync(reply, cancellation).ConfigureAwait(false);
        }

        // MariaDB sends no heartbeats while it searches a file for a GTID.
        channel.SilenceMax = (options.HeartbeatPeriod * Limits.SilentHeartbeatsMax)
            + (_decoder.Transactions.HasFoundStart ? TimeSpan.Zero : options.ConnectTimeout);
        int prefix = options.SemiSync ? 3 : 1;
        byte[] packet = await channel.ReadAsync(options.EventBytesMax + prefix, cancellation).ConfigureAwait(false);
        if (TextQuery.IsEnd(packet))
        {
            // A server that shuts down ends the dump in the same way as one that has sent everything.
            _hasEnded = IsAtEnd() ? true : throw new BinlogException(
                BinlogErrorKind.ConnectionLost, ServerErrors.Advice(BinlogErrorKind.ConnectionLost));
            _decoder.Transactions.EndSearch();
            return;
        }

        if (packet[0] != 0 || (options.SemiSync && packet is not [_, SemiSyncMark, _, ..]))
        {
            throw BinlogException.Corrupt("a packet is not an event");
        }

        _owesAcknowledgement = options.SemiSync && (packet[2] & 1) != 0;
        _decoder.Accept(packet.AsMemory(prefix));
    }

    private bool IsAtEnd() => end is not null && !_decoder.Transactions.IsOpen
        && (_decoder.Position >= end.Position || (end.Gtids is { } all && Checkpoint.Gtids?.Contains(all) == true));
}
