using System.Text;
using ActorOrchestrator.DataMigration.Connectors;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Sends changes in a session's open transaction, and checks the answer to each statement.</summary>
/// <remarks>Its methods return how many changes found no row.</remarks>
internal sealed class RowSender(TargetSession session, DownstreamBatch batch)
{
    private const string Lenient = $"SET sql_mode={ServerTraits.LenientMode};";
    private const string Strict = $"SET sql_mode={ServerTraits.StrictMode};";

    private readonly RowStatements _statements = new(session.Server);

    /// <summary>Each transaction begins without.</summary>
    private bool _checksKeys;

    /// <summary>Sends many statements in a packet, and makes the next packet while the server works.</summary>
    /// <exception cref="RunnerException">An answer is unexpected. It may not name the row that is at fault.</exception>
    public async Task<long> SendAsync(IEnumerable<RowGroup> groups, CancellationToken stop)
    {
        Task<long> sent = Task.FromResult(0L);
        long unmatched = 0;
        try
        {
            foreach ((string sql, List<RowStatement> statements) in Packets(groups))
            {
                unmatched += await sent.ConfigureAwait(false);
                sent = SendAsync(sql, statements, stop);
            }
        }
        finally
        {
            // The session must be idle when this ends, also if the next packet could not be made.
            unmatched += await sent.ConfigureAwait(false);
        }

        return unmatched;
    }

    /// <summary>Waits for each row's answer and reads its warnings, so that an error names its row.</summary>
    public async Task<long> TraceAsync(IReadOnlyList<ShapedRow> rows, CancellationToken stop)
    {
        long unmatched = 0;
        foreach (RowStatement statement in _statements.Of(BatchPlanner.OneByOne(rows)))
        {
            (string before, string after) = statement.ErrorValues > 0 ? (Lenient, Strict) : ("", "");
            try
            {
                int found = await session.ExecuteAsync(KeySetting(statement) + before + statement.Sql, stop)
                    .ConfigureAwait(false);
                List<string[]> shown = await session.QueryAsync($"SHOW WARNINGS;{after}", stop).ConfigureAwait(false);

                // These are about deprecated syntax and the target's own log, not about values.
                string[] warnings =
                    [.. shown.Where(one => one[1] is not ("1287" or "1592" or "1681")).Select(one => one[2])];
                unmatched += warnings.Distinct(StringComparer.Ordinal).Skip(statement.ErrorValues).Any()
                    ? throw RowErrors.Misfit(statement.Row, string.Join("; ", warnings))
                    : Unmatched(statement, found);
            }
            catch (MySqlException failure) when (ServerErrors.IsRefusal(failure))
            {
                RowShape shape = rows.First(one => ReferenceEquals(one.Row, statement.Row)).Shape;
                throw RowErrors.Refused(statement.Row, shape.Table, failure);
            }
        }

        return unmatched;
    }

    private IEnumerable<(string Sql, List<RowStatement> Statements)> Packets(IEnumerable<RowGroup> groups)
    {
        var packet = new StringBuilder();
        List<RowStatement> statements = [];
        foreach (RowStatement statement in _statements.Of(groups))
        {
            if (packet.Length > 0 && packet.Length + statement.Sql.Length > session.Server.StatementCharacters)
            {
                yield return (packet.ToString(), statements);
                packet.Clear();
                statements = [];
            }

            // The driver adds up the counts of a packet, and keeps only the last warnings.
            packet.Append(KeySetting(statement)).Append(statement.ErrorValues > 0 ? Lenient : "").Append(statement.Sql)
                .Append(statement.Check is RowCheck.Counts ? ";" : ";SELECT ROW_COUNT(),@@warning_count;")
                .Append(statement.ErrorValues > 0 ? Strict : "");
            statements.Add(statement);
        }

        if (packet.Length > 0)
        {
            yield return (packet.ToString(), statements);
        }
    }

    private async Task<long> SendAsync(string sql, List<RowStatement> statements, CancellationToken stop)
    {
        List<string[]> answers = await session.QueryAsync(sql, stop).ConfigureAwait(false);
        long unmatched = 0;
        foreach ((int at, RowStatement statement) in statements.Index())
        {
            unmatched += TargetSession.Number(answers[at][1]) > statement.ErrorValues
                ? throw RowErrors.Misfit(statement.Row, "the server warns about it")
                : Unmatched(statement, TargetSession.Number(answers[at][0]));
        }

        return unmatched;
    }

    /// <summary>Foreign keys act where they have to cascade, and on request wherever they did upstream. A copy has its
    /// tables in any order, and a repeated change may meet rows of a later time.</summary>
    private string KeySetting(RowStatement statement)
    {
        bool isWanted = statement.Cascades || (session.WantsForeignKeyChecks
            && batch is { IsLoad: false, IsSafeMode: false } && statement.Row.Kind.ChecksKeys is not false);
        return isWanted == Interlocked.Exchange(ref _checksKeys, isWanted)
            ? ""
            : $"SET foreign_key_checks={(isWanted ? 1 : 0)};";
    }

    private long Unmatched(RowStatement statement, long found) => statement.Check switch
    {
        RowCheck.None => 0,
        _ when found == statement.Expected => 0,
        _ when found > statement.Expected => throw RowErrors.Ambiguous(statement.Row),
        RowCheck.Finds when batch.IsSafeMode || !statement.Row.Kind.MustExist => statement.Expected - found,
        _ => throw RowErrors.Missing(statement.Row),
    };
}
