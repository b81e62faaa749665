using System.Globalization;
using System.Runtime.CompilerServices;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>MySQL or MariaDB: the first of its hosts that can serve the feed.</summary>
internal sealed class MySqlSource(SourceContext context, MySqlSpec spec) : IChangeSource
{
    /// <summary>Every host, since each may have to take over; but one that works is enough.</summary>
    public async Task<ImmutableArray<Finding>> CheckAsync(CancellationToken stop)
    {
        List<Finding> found = [];
        List<FeedException> silent = [];
        foreach (BinlogOptions host in spec.Hosts.Select(OptionsOf))
        {
            try
            {
                using SqlSession server = await SqlSession.OpenAsync(host, stop).ConfigureAwait(false);
                found.AddRange(await ServerCheck.RunAsync(server, context.Spec, stop).ConfigureAwait(false));
            }
            catch (BinlogException failure)
            {
                silent.Add(SourceFailures.Of(failure, host));
            }
        }

        return silent.Count < spec.Hosts.Length
            ? [.. found.Distinct(), .. silent.Select(one => one.Finding with { IsWarning = true })]
            : throw SourceFailures.OfAll(silent);
    }

    /// <summary>It starts where queries see everything before: what lies between would be in neither a snapshot nor
    /// the log.</summary>
    public Task<Cursor> BeginAsync(Cursor cursor, CancellationToken stop) => FirstAsync(
        async session =>
        {
            using SqlSession server = session;
            BinlogCheckpoint end = await server.VisibleAsync(stop).ConfigureAwait(false);
            if (end.Position is var (file, offset))
            {
                string gtids = await server.ScalarAsync(
                    $"SELECT IFNULL(BINLOG_GTID_POS({SqlSession.Literal(file)}, {offset}), '?')", stop)
                    .ConfigureAwait(false);
                end = GtidSet.TryParse(ServerFlavor.MariaDb, gtids, out GtidSet? set)
                    ? end with { Gtids = set }
                    : throw new BinlogException(BinlogErrorKind.InvalidStart, $"It knows no GTIDs for {end}.");
            }

            string now = await server.ScalarAsync("SELECT FLOOR(UNIX_TIMESTAMP(NOW(3)) * 1000)", stop)
                .ConfigureAwait(false);
            long ts = long.Parse(now, CultureInfo.InvariantCulture) << LogWindow.CounterBits;
            return cursor with { Position = $"{end}", Server = server.ServerId, Ts = Math.Max(cursor.Ts + 1, ts) };
        },
        stop);

    public async IAsyncEnumerable<Piece> ReadAsync(Cursor cursor, [EnumeratorCancellation] CancellationToken stop)
    {
        LogFollower follower = await FirstAsync(
            async server =>
            {
                var opened = new LogFollower(context, server, cursor);
                await opened.ConnectAsync(stop).ConfigureAwait(false);
                context.KeepsLog(server.KeepsLogSeconds);
                return opened;
            },
            stop).ConfigureAwait(false);
        await using (follower.ConfigureAwait(false))
        {
            while (true)
            {
                yield return await follower.NextAsync(stop).ConfigureAwait(false);
            }
        }
    }

    /// <param name="use">Owns the session unless it fails.</param>
    /// <param name="stop">Gives up.</param>
    private async Task<T> FirstAsync<T>(Func<SqlSession, Task<T>> use, CancellationToken stop)
    {
        List<FeedException> failures = [];
        foreach (BinlogOptions host in spec.Hosts.Select(OptionsOf))
        {
            SqlSession? server = null;
            try
            {
                server = await SqlSession.OpenAsync(host, stop).ConfigureAwait(false);
                if (ServerCheck.Settings(server).Where(one => !one.IsWarning).ToArray() is [var first, ..] wrong)
                {
                    failures.Add(new FeedException(first.Code, string.Join(' ', wrong.Select(one => one.Reason))));
                    continue;
                }

                T result = await use(server).ConfigureAwait(false);
                server = null;
                return result;
            }
            catch (BinlogException failure)
            {
                failures.Add(SourceFailures.Of(failure, host));
            }
            finally
            {
                server?.Dispose();
            }
        }

        throw SourceFailures.OfAll(failures);
    }

    private BinlogOptions OptionsOf((string Host, int Port) address) => new()
    {
        Host = address.Host,
        Port = address.Port,
        User = spec.User,
        Password = spec.Password,
        Tls = spec.Tls,
        AllowPublicKeyRetrieval = spec.Tls is null,
        ServerId = spec.ServerId is 0 || context.IsVisitor ? context.ServerId : spec.ServerId,
        ConnectTimeout = Limits.Connect,

        // The feed reconnects, so that it asks its session and tries its other hosts.
        ReconnectsMax = 0,
        AllowStatements = true,
        Clock = context.Time,
    };
}
