using System.Text;

namespace ActorOrchestrator.MySql.Wire;

/// <summary>A connection that sends many commands before it waits for an answer. One call at a time.</summary>
/// <remarks>A call that fails closes it, unless the server has refused a single query: otherwise nobody knows what is
/// still to be answered.</remarks>
internal sealed class FlightChannel(PacketChannel channel) : IAsyncDisposable
{
    public const byte Query = 0x03;
    public const byte Prepare = 0x16;
    public const byte CloseStatement = 0x19;
    public const byte BulkExecute = 0xfa;

    private const byte Quit = 0x01;
    private const byte FileRequest = 0xfb;
    private const int MoreResults = 0x8;

    private static readonly TimeSpan QuitTimeout = TimeSpan.FromSeconds(1);

    public bool IsOpen { get; private set; } = true;

    /// <summary>Whether it is MariaDB itself. Only that gets a command before it has answered the last one: proxies
    /// and other servers of this protocol need not expect it.</summary>
    public bool HasBulk => channel.HasBulk;

    /// <summary>Runs statements with small results. The server stops at the first that fails; a caller that needs the
    /// answers before that one passes the list.</summary>
    /// <returns>An answer for each.</returns>
    public async Task<List<Answer>> QueryAsync(
        string sql, TimeSpan silence, CancellationToken stop, List<Answer>? answers = null)
    {
        answers ??= [];
        Begin(silence);
        try
        {
            await channel.CommandAsync([Query, .. Encoding.UTF8.GetBytes(sql)], stop).ConfigureAwait(false);
            await ReadAnswersAsync(answers, stop).ConfigureAwait(false);
            return answers;
        }
        catch (Exception failure) when (failure is not BinlogException { ServerError: > 0, IsTransient: false })
        {
            Close();
            throw;
        }
    }

    /// <summary>Runs a query, and hands over its rows in an array that is reused.</summary>
    public async Task ScanAsync(
        string sql, TimeSpan silence, Action<ReadOnlyMemory<byte>?[]> take, CancellationToken stop)
    {
        Begin(silence);
        try
        {
            await channel.ScanAsync(sql, Limits.EventBytesMax, take, stop).ConfigureAwait(false);
        }
        catch
        {
            Close();
            throw;
        }
    }

    /// <summary>Sends commands, each made while the server works on the earlier ones.</summary>
    /// <remarks>The server may run those behind one that fails, so none of them may commit. Answers are read all the
    /// while: otherwise both sides could wait to write.</remarks>
    /// <param name="requests">The commands.</param>
    /// <param name="answers">Gets one for each statement that is executed, up to the first that fails.</param>
    /// <param name="silence">How long the server may be silent.</param>
    /// <param name="stop">Gives up.</param>
    public async Task FlyAsync(
        IEnumerable<Request> requests, List<Answer> answers, TimeSpan silence, CancellationToken stop)
    {
        Task reading = Task.CompletedTask;
        Begin(silence);
        try
        {
            foreach ((Payload command, Payload? file) in requests)
            {
                bool waits = !HasBulk || file is not null;
                if (waits)
                {
                    await channel.FlushAsync(stop).ConfigureAwait(false);
                    await reading.ConfigureAwait(false);
                }

                await channel.EnqueueAsync(command, 0, stop).ConfigureAwait(false);
                if (file is not null)
                {
                    await SendFileAsync(file, stop).ConfigureAwait(false);
                }

                if (waits)
                {
                    await channel.FlushAsync(stop).ConfigureAwait(false);
                }

                reading = ReadAfterAsync(reading, command.Head[0], answers, stop);
            }

            await channel.FlushAsync(stop).ConfigureAwait(false);
            await reading.ConfigureAwait(false);
        }
        catch
        {
            // If the reader has closed the connection, its failure is the reason for any other.
            bool hasReaderFailed = !IsOpen;
            Close();
            await reading.ConfigureAwait(
                hasReaderFailed ? ConfigureAwaitOptions.None : ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
    }

    /// <summary>Like <see cref="FlyAsync"/> for text queries, but each waits for the answers to the previous one. So
    /// nothing runs after a statement that the server rejects, and the connection and its transaction stay open.
    /// </summary>
    public async Task QueryInTurnAsync(
        IEnumerable<Request> queries, List<Answer> answers, TimeSpan silence, CancellationToken stop)
    {
        Begin(silence);
        try
        {
            foreach ((Payload query, _) in queries)
            {
                await channel.EnqueueAsync(query, 0, stop).ConfigureAwait(false);
                await channel.FlushAsync(stop).ConfigureAwait(false);
                await ReadAnswersAsync(answers, stop).ConfigureAwait(false);
            }
        }
        catch (Exception failure) when (failure is not BinlogException { ServerError: > 0, IsTransient: false })
        {
            Close();
            throw;
        }
    }

    /// <summary>The server rolls back what is open, and frees its locks.</summary>
    public async ValueTask DisposeAsync()
    {
        if (IsOpen)
        {
            // This only spares the server a line about an aborted connection.
            Begin(QuitTimeout);
            await channel.CommandAsync([Quit], CancellationToken.None)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        Close();
    }

    private static (Answer Answer, long Status) OfOk(byte[] packet)
    {
        var reader = new ByteReader(packet.AsMemory(1));
        long found = reader.Packed();
        reader.Packed();
        long status = reader.Little(2);
        return (new Answer(found, (int)reader.Little(2), []), status);
    }

    private void Begin(TimeSpan silence)
    {
        if (!IsOpen)
        {
            throw new BinlogException(BinlogErrorKind.ConnectionLost, "The connection was closed after a failure.");
        }

        (channel.SilenceMax, channel.ChecksSequence) = (silence, false);
    }

    private void Close()
    {
        IsOpen = false;
        channel.Dispose();
    }

    private ValueTask<byte[]> ReadAsync(CancellationToken stop) => channel.ReadAsync(Limits.EventBytesMax, stop);

    /// <summary>Whichever file the server names, it gets these bytes: no file is ever opened.</summary>
    private async Task SendFileAsync(Payload file, CancellationToken stop)
    {
        await channel.FlushAsync(stop).ConfigureAwait(false);
        if (await ReadAsync(stop).ConfigureAwait(false) is not [FileRequest, ..])
        {
            throw BinlogException.Corrupt("LOAD DATA does not ask for its rows");
        }

        byte sequence = await channel.EnqueueAsync(file, 2, stop).ConfigureAwait(false);
        await channel.EnqueueAsync(new Payload(), sequence, stop).ConfigureAwait(false);
    }

    private async Task ReadAfterAsync(Task earlier, byte command, List<Answer> answers, CancellationToken stop)
    {
        await earlier.ConfigureAwait(false);
        try
        {
            if (command is Prepare)
            {
                // Only statements with parameters and without a result are prepared.
                await SkipToEndAsync(stop).ConfigureAwait(false);
            }
            else if (command is not CloseStatement)
            {
                await ReadAnswersAsync(answers, stop).ConfigureAwait(false);
            }
        }
        catch
        {
            Close();
            throw;
        }
    }

    private async ValueTask SkipToEndAsync(CancellationToken stop)
    {
        while (!TextQuery.IsEnd(await ReadAsync(stop).ConfigureAwait(false)))
        {
            // Definitions of columns or parameters, which the caller knows.
        }
    }

    private async ValueTask ReadAnswersAsync(List<Answer> answers, CancellationToken stop)
    {
        for (long status = MoreResults; (status & MoreResults) != 0;)
        {
            byte[] packet = await ReadAsync(stop).ConfigureAwait(false);
            if (packet[0] is 0)
            {
                (Answer answer, status) = OfOk(packet);
                answers.Add(answer);
                continue;
            }

            var row = new ReadOnlyMemory<byte>?[new ByteReader(packet).PackedUpTo(Limits.ColumnsMax)];
            List<string[]> rows = [];
            await SkipToEndAsync(stop).ConfigureAwait(false);
            while (!TextQuery.IsEnd(packet = await ReadAsync(stop).ConfigureAwait(false)))
            {
                TextQuery.Fill(new ByteReader(packet), row);
                rows.Add(Array.ConvertAll(row, value => Encoding.UTF8.GetString(value.GetValueOrDefault().Span)));
            }

            // Its mark and the number of warnings come first.
            status = new ByteReader(packet).Little(5) >> 24;
            answers.Add(new Answer(0, 0, rows));
        }
    }
}

/// <summary>A command of a flight. Its payloads can be used again once the next one is asked for.</summary>
/// <param name="Command">Beginning with its code.</param>
/// <param name="File">What a LOAD DATA LOCAL reads; null for any other command.</param>
internal readonly record struct Request(Payload Command, Payload? File = null);

/// <summary>What a server says to one statement.</summary>
/// <param name="Found">The rows that a change has affected, or found as they should be.</param>
/// <param name="Warnings">How many a change has caused.</param>
/// <param name="Rows">Of a query, as texts; NULL is empty.</param>
internal readonly record struct Answer(long Found, int Warnings, List<string[]> Rows);
