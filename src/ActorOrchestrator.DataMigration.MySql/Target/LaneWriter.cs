using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>Sends one connection's part of a batch, and checks every answer. The transaction stays open.</summary>
internal sealed class LaneWriter(CheckpointStore store)
{
    private readonly FlightEncoder _encoder = new();

    /// <summary>In one flight. Each table's definition is asked for behind its rows, which keep it from being altered:
    /// with a key that is no longer unique, an update would have added a row.</summary>
    /// <returns>How many changes found no row.</returns>
    /// <exception cref="RunnerException">An answer is unexpected. Only traced work names the right row.</exception>
    public async Task<long> WriteAsync(LaneWork work, CancellationToken stop)
    {
        List<(int Answer, RowStatement Statement)> sent = [];
        List<Answer> answers = [];
        try
        {
            // After a rejected row, traced work keeps its transaction, which a repair continues.
            IEnumerable<Request> requests = _encoder.Encode(work, sent);
            Task sending = work.IsTraced
                ? work.Session.QueryInTurnAsync(requests, answers, stop)
                : work.Session.FlyAsync(requests, answers, stop);
            await sending.ConfigureAwait(false);
        }
        catch (BinlogException) when (answers.Count >= work.Fence.Length && answers[work.Fence.Length - 1].Found is 0)
        {
            // The rows of a batch that is out of date fail for that reason.
            throw store.Outdated(work.Batch.Follows);
        }
        catch (BinlogException failure) when (work.IsTraced && ServerErrors.IsRefusal(failure)
            && sent.FindIndex(one => one.Answer == answers.Count) is >= 0 and var refused)
        {
            // An earlier row that is missing may be the cause.
            Check(work, sent[..refused], answers);
            RowStatement statement = sent[refused].Statement;
            throw RowErrors.Refused(statement.Row, statement.Group.Shape.Table, failure, work.Batch.IsLoad);
        }

        await store.CheckFenceAsync(work.Session, answers[work.Fence.Length - 1].Found, work.Batch.Follows, stop)
            .ConfigureAwait(false);
        CheckDefinitions(work, answers);
        return Check(work, sent, answers);
    }

    private static long Check(LaneWork work, List<(int Answer, RowStatement Statement)> sent, List<Answer> answers)
    {
        long unmatched = 0;
        foreach ((int at, RowStatement statement) in sent)
        {
            if (answers[at].Warnings > statement.ErrorValues)
            {
                CheckWarnings(statement, work.IsTraced ? answers[at + 1].Rows : null);
            }

            unmatched += Unmatched(work.Batch, statement, answers[at]);
        }

        return unmatched;
    }

    private static void CheckWarnings(RowStatement statement, List<string[]>? shown)
    {
        if (shown is null or [])
        {
            throw RowErrors.Misfit(statement.Row, "the server warns about it");
        }

        // These are about deprecated syntax and the target's own log, not about values.
        IEnumerable<string[]> aboutValues = shown.Where(one => one[1] is not ("1287" or "1592" or "1681"));

        // The source has rounded a generated value in the same way.
        bool IsComputed(string[] warning) => warning[0] is "Note" && statement.Group.Shape.Table.Columns.Any(
            column => column.IsGenerated && (warning[2].Contains($"column '{column.Name}' at", StringComparison.Ordinal)
                || warning[2].Contains($".{column.Sql} at", StringComparison.Ordinal)));
        string[][] warnings = [.. aboutValues.Where(one => !IsComputed(one))];
        if (warnings.DistinctBy(one => one[2], StringComparer.Ordinal).Skip(statement.ErrorValues).Any())
        {
            IEnumerable<string> texts =
                warnings.Select(one => RowValues.OfRow((int)TargetSession.Number(one[1]), one[2]));
            throw RowErrors.Misfit(statement.Row, string.Join("; ", texts));
        }
    }

    private static void CheckDefinitions(LaneWork work, List<Answer> answers)
    {
        foreach ((TargetTable table, Answer shown) in work.Tables.Zip(answers[^work.Tables.Length..]))
        {
            if (!table.Definition.Is(TableDescription.DefinitionIn(shown)))
            {
                throw new RunnerException(
                    "AO-TGT-4706", $"{table.Name} on the target is being altered. Retrying.", isPassing: true);
            }
        }
    }

    private static long Unmatched(DownstreamBatch batch, RowStatement statement, Answer answer)
    {
        long found = statement.Check is RowCheck.Counts ? TargetSession.Number(answer.Rows[0][0]) : answer.Found;
        return statement.Check switch
        {
            RowCheck.None => 0,
            _ when found == statement.Expected => 0,
            RowCheck.Adds => throw RowErrors.Misfit(statement.Row, "the server skipped it"),
            _ when found > statement.Expected => throw RowErrors.Ambiguous(statement.Row),
            RowCheck.Finds when batch.IsSafeMode || !statement.Row.Kind.MustExist => statement.Expected - found,
            _ => throw RowErrors.Missing(statement.Row),
        };
    }
}

/// <summary>One connection's part of a batch.</summary>
/// <param name="Session">The connection.</param>
/// <param name="Batch">The whole.</param>
/// <param name="Fence">See <see cref="CheckpointStore.FenceStatements"/>.</param>
/// <param name="Groups">Its changes.</param>
internal sealed record LaneWork(TargetSession Session, DownstreamBatch Batch, string[] Fence, List<RowGroup> Groups)
{
    public TargetTable[] Tables { get; } = BatchPlan.TablesOf(Groups);

    /// <summary>What else belongs into its transaction.</summary>
    public required IEnumerable<MetaStatement> Meta { get; init; }

    /// <summary>Whether all rows go as SQL text.</summary>
    public required bool IsText { get; init; }

    /// <summary>Whether SHOW WARNINGS follows each change.</summary>
    public required bool IsTraced { get; init; }
}

/// <summary>A statement that is not about migrated rows.</summary>
/// <param name="Sql">Its text.</param>
/// <param name="Blob">The value that the text ends with, valid until the next statement; empty for none.</param>
internal readonly record struct MetaStatement(string Sql, ReadOnlyMemory<byte> Blob = default);
