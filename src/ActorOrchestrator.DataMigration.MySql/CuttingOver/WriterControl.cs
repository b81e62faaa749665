using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Stops the writes on all servers of a <see cref="SourceTopology"/>, and waits until the last of them is in
/// the binlog of its source.</summary>
internal sealed class WriterControl(ConnectedTask task, SourceTopology topology, TaskCutover cutover, TaskWaiter waiter)
{
    // InnoDB renews its list of transactions only if nobody has read it for 100 ms.
    private static readonly TimeSpan TransactionListAge = TimeSpan.FromMilliseconds(110);

    private long? _listedAt;

    /// <summary>The timestamp at which the outage began; null before that.</summary>
    public long? ClosedAt { get; private set; }

    /// <summary>The servers that the cutover has to close, or to wait for.</summary>
    public async Task<ImmutableArray<WritableSource>> FindWritableAsync(CancellationToken stop)
    {
        List<WritableSource> writable = [];
        foreach (SourceServer server in topology.Servers)
        {
            WriteAccess access = await server.AccessAsync(stop).ConfigureAwait(false);
            bool isSet = await WillSetAsync(server, access, stop).ConfigureAwait(false);
            if (isSet || (access is WriteAccess.All && !cutover.SourcesClosed))
            {
                string? missing = cutover.SetReadOnly && !isSet
                    ? await Rehearsal.TryReadOnlyAsync(server.Connection, stop).ConfigureAwait(false)
                    : null;
                writable.Add(new WritableSource(server.Name, missing));
            }
        }

        return [.. writable];
    }

    /// <summary>Why there may be writes that the cutover can neither stop nor wait for, as sentences.</summary>
    public async Task<ImmutableArray<string>> FindUnknownWritersAsync(CancellationToken stop)
    {
        List<string> sentences = [.. topology.Unknown];
        foreach (SourceServer server in topology.Servers)
        {
            if (await server.WhyTransactionsAreHiddenAsync(stop).ConfigureAwait(false) is { } sentence)
            {
                sentences.Add(sentence);
            }
        }

        return [.. sentences];
    }

    /// <summary>Who can write after the servers are closed, as sentences.</summary>
    public async Task<ImmutableArray<string>> FindPrivilegedWritersAsync(CancellationToken stop)
    {
        List<string> sentences = [];
        foreach (SourceServer server in cutover.SourcesClosed ? [] : topology.Servers)
        {
            WriteAccess access = await server.AccessAsync(stop).ConfigureAwait(false);
            access = await WillSetAsync(server, access, stop).ConfigureAwait(false) ? Strictest(server) : access;
            if (access is not WriteAccess.None)
            {
                sentences.AddRange(await server.DescribePrivilegedWritersAsync(stop).ConfigureAwait(false));
            }
        }

        return [.. sentences];
    }

    /// <summary>The connections and events that can write after the servers are closed, as sentences.</summary>
    public async Task<ImmutableArray<string>> FindConnectedWritersAsync(CancellationToken stop)
    {
        List<string> sentences = [];
        foreach (SourceServer server in cutover.SourcesClosed ? [] : topology.Servers)
        {
            // An operator who closes a server is asked for the strictest setting, and is checked again afterwards.
            WriteAccess access = await server.AccessAsync(stop).ConfigureAwait(false);
            bool willClose =
                access is WriteAccess.All || await WillSetAsync(server, access, stop).ConfigureAwait(false);
            if ((willClose ? Strictest(server) : access) is WriteAccess.None)
            {
                continue;
            }

            string[] ownUsers = [.. task.Servers.Sources.Select(source => source.Config.From.Server!.User)];
            if (server.IsTarget)
            {
                ownUsers = [.. ownUsers, task.Servers.Sources[0].Config.To.Server!.User];
            }

            bool isWritten = server.IsTarget || task.Record.Cutover is { StartsRollback: true };
            string name = topology.MayBeReplica(server) ? $"{server.Name} (a replica)" : server.Name;
            sentences.AddRange(await new PrivilegedConnections(server, name, ownUsers, isWritten)
                .DescribeAsync(task.Time, stop).ConfigureAwait(false));
            sentences.AddRange(
                await new PrivilegedDefiners(server, name, ownUsers).DescribeAsync(stop).ConfigureAwait(false));
        }

        return [.. sentences];
    }

    public async Task CloseAsync(CancellationToken stop)
    {
        const string Blocked = "A source does not become read-only: a statement or a lock on it has to end first.";
        await waiter.UntilAsync(Blocked, TryCloseAsync, stop).ConfigureAwait(false);
        BeginOutage(task.Time.GetTimestamp());
    }

    /// <summary>Waits until the sources have applied what their primaries and peers have committed by now.</summary>
    public async Task WaitForReplicationAsync(CancellationToken stop)
    {
        foreach (ReplicationLink link in topology.Links)
        {
            await link.CatchUpAsync(waiter, stop).ConfigureAwait(false);
        }
    }

    /// <summary>The same, after the write transactions that are open now have ended.</summary>
    /// <remarks>Later ones are not waited for: a server that was closed by locking accounts stays busy.</remarks>
    public async Task DrainAsync(CancellationToken stop)
    {
        if (_listedAt is { } listed && TransactionListAge - task.Time.GetElapsedTime(listed) is { Ticks: > 0 } left)
        {
            await Task.Delay(left, task.Time, stop).ConfigureAwait(false);
        }

        foreach (SourceServer server in topology.Servers)
        {
            Dictionary<string, string>? first = null;
            await waiter.UntilAsync($"The transactions of {server.Name} cannot be listed.", FindOpenAsync, stop)
                .ConfigureAwait(false);

            async Task<string?> FindOpenAsync(CancellationToken token)
            {
                Dictionary<string, string> open = await server.OpenWritesAsync(token).ConfigureAwait(false);
                first ??= open;
                return open.Where(one => first.ContainsKey(one.Key))
                    .Select(one => $"Waiting for an open transaction on {server.Name}. {one.Value}").FirstOrDefault();
            }
        }

        _listedAt = task.Time.GetTimestamp();
        await WaitForReplicationAsync(stop).ConfigureAwait(false);
    }

    /// <summary>How to keep the closed servers closed, as sentences: a restart undoes SET GLOBAL.</summary>
    public async Task<List<string>> AdviseOnRestartsAsync(CancellationToken stop)
    {
        List<string> sentences = [];

        // RDS keeps the setting in a parameter group, and the target has to be reopened.
        foreach (SourceServer server in topology.Servers.Where(one => !one.IsTarget && !one.Connection.Profile.IsRds))
        {
            WriteAccess access = await server.AccessAsync(stop).ConfigureAwait(false);
            if (access is not WriteAccess.All)
            {
                string variable = access is WriteAccess.None ? "super_read_only" : "read_only";
                sentences.Add($"A restart makes {server.Name} writable again, unless its option file has "
                    + $"{variable} = ON. Add that there.");
            }
        }

        return sentences;
    }

    /// <summary>Gives each server that a cutover has closed the access that it had before.</summary>
    /// <returns>What was done, and what is left to do, as sentences.</returns>
    public async Task<List<string>> ReopenAsync(CancellationToken stop)
    {
        List<string> sentences = [];
        foreach (ClosedServer closed in task.Record.Cutover?.Closed ?? [])
        {
            string sql = $"SET GLOBAL {(closed.WasReadOnly ? "super_read_only" : "read_only")} = OFF";
            if (topology.Servers.FirstOrDefault(server => server.Identity.Is(closed.Identity)) is { } found)
            {
                await found.Connection.QueryAsync(sql, stop).ConfigureAwait(false);
                sentences.Add($"Ran on {found.Name}: {sql};");
            }
            else
            {
                sentences.Add($"The cutover has closed {closed.Name}, which cannot be found now. Run there: {sql};");
            }
        }

        return sentences;
    }

    /// <summary>How far a server can be closed. MariaDB has no <c>super_read_only</c>, and on MySQL it would stop a
    /// task that writes there. Lifting it later would let in privileged writers that no check has seen.</summary>
    private WriteAccess Strictest(SourceServer server)
    {
        bool startsRollback = cutover.StartRollback || task.Record.Cutover is { StartsRollback: true };
        bool isWritten = server.IsTarget || (startsRollback && topology.Primaries.Contains(server));
        return server.Connection.Profile.IsMariaDb || isWritten ? WriteAccess.Privileged : WriteAccess.None;
    }

    private string CloseSql(SourceServer server) =>
        $"SET GLOBAL {(Strictest(server) is WriteAccess.None ? "super_read_only" : "read_only")} = ON";

    private async Task<bool> WillSetAsync(SourceServer server, WriteAccess access, CancellationToken stop) =>
        cutover.SetReadOnly && access < Strictest(server)
        && await Rehearsal.TryReadOnlyAsync(server.Connection, stop).ConfigureAwait(false) is null;

    private async Task<string?> TryCloseAsync(CancellationToken stop)
    {
        string? waiting = null;
        foreach (SourceServer server in topology.Servers)
        {
            WriteAccess access = await server.AccessAsync(stop).ConfigureAwait(false);
            if (await WillSetAsync(server, access, stop).ConfigureAwait(false))
            {
                await SetReadOnlyAsync(server, access, stop).ConfigureAwait(false);
            }
            else if (access is WriteAccess.All && !cutover.SourcesClosed)
            {
                waiting ??= server.Connection.Profile.IsRds
                    ? $"Stop the applications, and set read_only to 1 in the parameter group of {server.Name}."
                    : $"Stop the applications, and run on {server.Name}: {CloseSql(server)};";
            }
            else if (access is WriteAccess.None && cutover.StartRollback && topology.Primaries.Contains(server))
            {
                waiting ??= server.SuperReadOnlyAdvice;
            }
        }

        return waiting;
    }

    private async Task SetReadOnlyAsync(SourceServer server, WriteAccess access, CancellationToken stop)
    {
        // Recorded first, so that a cutover that is killed here can still be abandoned.
        CutoverProgress progress = task.Record.Cutover ?? new CutoverProgress();
        bool wasWritable = access is WriteAccess.All
            || progress.Closed.Any(earlier => earlier.Identity.Is(server.Identity) && !earlier.WasReadOnly);
        var closed = new ClosedServer(server.Identity, server.Name, WasReadOnly: !wasWritable);
        progress = progress with
        {
            Closed = [.. progress.Closed.Where(one => !one.Identity.Is(closed.Identity)), closed],
        };
        await task.StoreAsync(task.Record with { Cutover = progress }, stop).ConfigureAwait(false);

        // The statement blocks new writes while it waits for the running ones.
        long began = task.Time.GetTimestamp();
        await server.Connection.QueryAsync(CloseSql(server), stop).ConfigureAwait(false);
        BeginOutage(began);
    }

    private void BeginOutage(long timestamp)
    {
        ClosedAt ??= timestamp;
        cutover.HasClosedSources = true;
    }
}
