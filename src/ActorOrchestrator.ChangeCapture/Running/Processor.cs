using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Sources;
using ActorOrchestrator.ChangeCapture.Sources.MySql;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Runs one feed for one order. After any failure of its source it starts again from the checkpoint, as
/// another capture would.</summary>
internal sealed class Processor(CaptureScope scope, FeedOrder order, Func<bool> mayAct)
{
    private readonly StatusStore _store = new(scope, order);
    private readonly FeedJournal _journal = new(scope, order.Name);
    private readonly Lock _gate = new();
    private Task<bool> _storing = Task.FromResult(true);
    private Delivery? _delivery;
    private long? _reviewedFor;
    private readonly StatusPace _pace = new();
    private volatile Cursor _stored = new();

    private bool MayAct => mayAct() && !_store.IsFenced;

    /// <param name="stop">Ends it in order: the last write is finished, and the checkpoint stored.</param>
    /// <param name="abort">Ends it at once.</param>
    public async Task RunAsync(CancellationToken stop, CancellationToken abort)
    {
        using var cut = CancellationTokenSource.CreateLinkedTokenSource(abort);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop, cut.Token);
        if (await OpenAsync(ending.Token).ConfigureAwait(false) is not { } board)
        {
            return;
        }

        Task working = WorkAsync(board, ending.Token, cut.Token);
        for (Task first = working; MayAct && !ending.IsCancellationRequested; first =
            working.IsCompleted ? Never : working)
        {
            await Task.WhenAny(first, scope.PauseAsync(Limits.StatusInterval, ending.Token)).ConfigureAwait(false);
            if (!working.IsCompleted && _delivery?.CommitAsync() is { IsCompleted: false } commit)
            {
                // A sink that hangs must not hold back the status that says so.
                await Task.WhenAny(commit, scope.PauseAsync(Limits.StatusInterval / 2, ending.Token))
                    .ConfigureAwait(false);
            }

            // Heartbeats and watermarks tell consumers the stored checkpoint, which must not lag then.
            await StoreAsync(board, cut.Token, mayWait: _delivery is { SendsSignals: false }).ConfigureAwait(false);
        }

        CaptureScope.Cancel(MayAct ? ending : cut);
        await working.ConfigureAwait(false);
        await StoreAsync(board, cut.Token).ConfigureAwait(false);
        scope.Meters?.Forget(order.Name);
    }

    private static Task Never => new TaskCompletionSource().Task;

    /// <returns>Null if it was stopped before the status could be read.</returns>
    private async Task<StatusBoard?> OpenAsync(CancellationToken stop)
    {
        for (var pace = new RetryPace(); MayAct && !stop.IsCancellationRequested;)
        {
            try
            {
                Stored<StatusRecord>? stored = await _store.ReadAsync(stop).ConfigureAwait(false);
                if (stored is not { Value: null })
                {
                    return new StatusBoard(StartPlan.Inherit(stored?.Value, order), scope.Time.GetElapsedTime(0));
                }

                // It may hold a checkpoint, so it is not overwritten.
                _journal.Warn(new Finding("AO-CAP-8304", $"The feed's status cannot be read. {stored.Fault}"));
            }
            catch (EtcdException failure)
            {
                _journal.Warn(new Finding("AO-CAP-8306", failure.Message));
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                break;
            }

            await scope.PauseAsync(pace.Next(), stop).ConfigureAwait(false);
        }

        return null;
    }

    private async Task WorkAsync(StatusBoard board, CancellationToken stop, CancellationToken abort)
    {
        if (order.Feed.Value is { Paused: true })
        {
            board.End(FeedState.Stopped);
            return;
        }

        for (var pace = new RetryPace(); MayAct && !stop.IsCancellationRequested;)
        {
            long began = scope.Time.GetTimestamp();
            try
            {
                await DeliverAsync(board, stop, abort).ConfigureAwait(false);
            }
            catch (FeedException passing) when (!passing.IsFinal)
            {
                TimeSpan pause = pace.Next(worked: scope.Time.GetElapsedTime(began));
                board.SourceFailed(passing.Finding, scope.Time.GetUtcNow() + pause);
                await scope.PauseAsync(pause, stop).ConfigureAwait(false);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                return;
            }
            catch (OperationCanceledException) when (board.Status.SinkLoss is not null)
            {
                // The sink has ended the delivery. The next attempt fails with its reason.
            }
            catch (Exception failure)
            {
                Finding why = (failure as FeedException)?.Finding ?? new("AO-CAP-8305", failure.Message);
                Exception shown = board.Redactor.IsRevealedBy(failure) ? board.Redactor.Redact(failure) : failure;
                scope.Log.FeedFailed(
                    why.Code, order.Name, board.Redactor.Redact(why.Reason), failure is FeedException ? null : shown);
                if (failure is FeedException { Lasting: [_, ..] gaps })
                {
                    board.Change(status => StartPlan.WithGaps(status, gaps));
                }

                board.End(FeedState.Failed, why);
                return;
            }
        }
    }

    private async Task DeliverAsync(StatusBoard board, CancellationToken stop, CancellationToken abort)
    {
        // Read for each attempt: a password in a file may have changed.
        FeedRecord feed = order.Feed.Value is { Spec.ValueKind: JsonValueKind.Object } record
            ? record
            : throw new FeedException("AO-CAP-8304", $"The stored feed cannot be read. {order.Feed.Fault}");
        FeedSpec spec = FeedReader.Read(
            JsonObject.Create(feed.Spec)!, "The stored feed",
            new Reading { References = new ReferenceResolver(scope.Variable, scope.References) });
        board.Redactor = spec.Redactor;
        var sourceContext = new SourceContext(spec, scope.Etcd, scope.Time)
        {
            ServerId = _store.ServerId,
            Revision = order.Revision,
            MayAct = () => MayAct,
            Note = note => Note(board, note),
            Report = report => Report(board, report),
            SnapshotWaits = reason => board.Change(status => SnapshotWait.Noted(status, reason)),
            Room = () => _delivery!.Room,
        };
        IChangeSource source = sourceContext.Open();
        bool compares = SwitchCheck.AppliesTo(spec) && SwitchCheck.IsPending(board.Status);
        board.Change(status => status with { AwaitsComparison = compares });
        await PrepareAsync(board, feed, spec, source, stop).ConfigureAwait(false);
        var topics = new TopicOwners(
            spec, TopicOwners.AreNeeded(spec) ? await source.TablesAsync(stop).ConfigureAwait(false) : []);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var context = new SinkContext(spec, order.Epoch, () => MayAct, scope.Time, scope.SessionTtl)
        {
            Identity = (feed.Id, board.Status.RequestDone),
            StatusKey = $"{scope.Keys.Statuses.At(order.Name).Key}",
            Ids = board.Status.SinkIds,
            Remember = ids => board.Change(status => status with { SinkIds = ids }),
            Lost = reason =>
            {
                board.Change(status => status with { SinkLoss = reason });
                CaptureScope.Cancel(ending);
            },
            Note = note => Note(board, note),
            Retries = why => _journal.SinkFailed(spec.Redactor.Redact(why)),
            Uses = client => scope.Log.SinkUses(order.Name, client),
        };
        IChangeSink sink = Make(context);
        await using (sink.ConfigureAwait(false))
        {
            if (compares)
            {
                await CompareAsync(board, sourceContext.Open(), sink, stop).ConfigureAwait(false);
            }

            if (sink is HandlerSink handlers)
            {
                source = await ReviewAsync(board, sourceContext, context, handlers, stop).ConfigureAwait(false);
            }

            var writer = new SinkWriter(scope, context, sink, board, StartPlan.FileOf(feed, board.Status));
            _delivery = new Delivery(scope, spec, writer, board, topics, () => _stored);
            await _delivery.RunAsync(source, ending.Token, abort).ConfigureAwait(false);
            _reviewedFor = writer.Handlers?.Schema?.NewStatement;
        }
    }

    /// <returns>The source to read.</returns>
    private async Task<IChangeSource> ReviewAsync(
        StatusBoard board, SourceContext source, SinkContext context, HandlerSink handlers, CancellationToken stop)
    {
        SchemaBacklog schema = await ReadSchemaAsync(stop).ConfigureAwait(false);
        var review = new SchemaReview(source.Spec, handlers.Routes, board.Status.Columns, schema, order.ActorLabels);
        if (_reviewedFor is { } statement)
        {
            review.Accept(statement);
        }

        board.Change(review.ApplyTo);
        foreach (Finding warning in review.Warnings)
        {
            Note(board, warning);
        }

        // After a crash, the next run must know which columns the changes of this one have lacked. Sending them again
        // does not repair an actor, because its inbox drops repetitions.
        await RequireStoredAsync(board, "The review of the row types", stop).ConfigureAwait(false);

        // Inboxes must not take the rows of a new snapshot for repetitions of the last one.
        long snapshots = board.Status.Columns!.Snapshots;
        context.Identity = context.Identity with { Request = context.Identity.Request + (snapshots << 32) };
        handlers.Schema = new SchemaWatch(review, ReadSchemaAsync);
        return (source with { Spec = review.SpecOfSource }).Open();

        Task<SchemaBacklog> ReadSchemaAsync(CancellationToken cancel) =>
            source.Open().ReadSchemaAsync(board.Status.Checkpoint, cancel);
    }

    /// <summary>It follows the first checkpoint, so that no change is missed while the feed is held back.</summary>
    private async Task CompareAsync(StatusBoard board, IChangeSource source, IChangeSink sink, CancellationToken stop)
    {
        ImmutableArray<Finding> found = (await SwitchCheck.RunAsync(source, sink, stop).ConfigureAwait(false)).Findings;
        if (found.Where(one => !one.IsWarning).ToArray() is [var first, .. var others])
        {
            string more = others is [] ? "" : $" `ao feed check` lists {others.Length} more.";
            throw new FeedException(first.Code, $"Nothing was sent. {first.Reason}{more}");
        }

        foreach (Finding warning in found)
        {
            Note(board, warning);
        }

        board.Change(status => status with { AwaitsComparison = false });
        await RequireStoredAsync(board, "The result of the comparison", stop).ConfigureAwait(false);
    }

    /// <summary>A new position is stored before anything is sent, or a crash would skip changes.</summary>
    private async Task PrepareAsync(
        StatusBoard board, FeedRecord feed, FeedSpec spec, IChangeSource source, CancellationToken stop)
    {
        Cursor old = board.Status.Checkpoint;
        ResolvedStart? resolved = PendingStart.Of(board.Status, feed.Requests, spec) is { } pending
            ? await ResolveAsync(board, pending, source, stop).ConfigureAwait(false)
            : null;
        Cursor planned = PendingStart.Apply(board.Status, feed, spec, resolved).Checkpoint;
        ImmutableArray<string> rules = AcceptedRules.Of(spec);
        if (planned.Position is not null && AcceptedRules.NeedCheck(board.Status, rules))
        {
            await CheckAsync(source, found => AcceptedRules.Refuse(board.Status, found), stop).ConfigureAwait(false);
            if (planned.Lineage is { } lineage)
            {
                planned = planned with { Lineage = lineage with { HasNewRules = true } };
            }
        }

        Cursor start = await source.PrepareAsync(old, planned, resolved is not null, stop).ConfigureAwait(false);
        board.Change(status => PendingStart.Apply(status, feed, spec, resolved) with
        {
            Checkpoint = start,
            AcceptedRules = rules,
        });
        if (resolved?.Warning is { } warning)
        {
            Note(board, warning);
        }

        if (old.Position is { } given && !given.Equals(start.Position, StringComparison.Ordinal))
        {
            scope.Log.PositionGivenUp(order.Name, given);
        }

        if (board.Status.SinkLoss is { } loss)
        {
            throw new FeedException("AO-CAP-8207", loss);
        }

        if (start.Gaps is { } gaps)
        {
            throw gaps.Stop(spec);
        }

        if (spec.ProtectsColumns && start.Lineage?.UnreadAt == order.Revision)
        {
            throw SkippedRenames.Unread();
        }

        if (start.Position is null)
        {
            await CheckAsync(source, found => !found.IsWarning, stop).ConfigureAwait(false);
            board.Passed(await source.BeginAsync(start, stop).ConfigureAwait(false));
        }

        await RequireStoredAsync(board, "The start position", stop).ConfigureAwait(false);
    }

    private static async Task CheckAsync(IChangeSource source, Func<Finding, bool> isError, CancellationToken stop)
    {
        ImmutableArray<Finding> found = await source.CheckAsync(stop).ConfigureAwait(false);
        if (found.Where(isError).ToArray() is [var first, ..] errors)
        {
            throw new FeedException(first.Code, string.Join(' ', errors.Select(one => one.Reason)));
        }
    }

    /// <summary>A refused request is never tried again: a time in the future would be accepted one day, and skip
    /// changes.</summary>
    private async Task<ResolvedStart> ResolveAsync(
        StatusBoard board, PendingStart pending, IChangeSource source, CancellationToken stop)
    {
        try
        {
            return await source.ResolveAsync(pending.Position, stop).ConfigureAwait(false);
        }
        catch (FeedException refusal) when (refusal.Code is StartPosition.Code && pending.Request is not null)
        {
            board.Change(status => status with { RequestRefused = pending.Request });
            throw new FeedException(
                refusal.Code,
                $"{refusal.Reason} The checkpoint is unchanged: `ao feed resume {order.Name}` continues there.",
                cause: refusal);
        }
    }

    private IChangeSink Make(SinkContext context)
    {
        if (context.Spec.Sink.TlsRefusal is { } refusal)
        {
            throw new FeedException(refusal.Code, refusal.Reason, isFinal: false);
        }

        try
        {
            return scope.Sinks[context.Spec.Sink.Type](context);
        }
        catch (Exception failure)
        {
            bool isFinal = failure is SinkException { IsFinal: true };
            throw new FeedException(
                isFinal ? "AO-CAP-8201" : "AO-CAP-8203", $"The sink cannot be created: {failure.Message}", isFinal,
                    failure);
        }
    }

    private void Note(StatusBoard board, Finding note)
    {
        board.Note(note);
        scope.Log.FeedWarns(note.Code, order.Name, board.Redactor.Redact(note.Reason));
    }

    private void Report(StatusBoard board, SourceReport report)
    {
        foreach (Finding warning in report.Warnings.Select(board.Redactor.Redact)
            .ExceptBy(board.Status.Notes, one => $"{one}", StringComparer.Ordinal))
        {
            scope.Log.FeedWarns(warning.Code, order.Name, warning.Reason);
        }

        board.Report(report);
    }

    private async Task RequireStoredAsync(StatusBoard board, string subject, CancellationToken stop)
    {
        if (!await StoreAsync(board, stop).ConfigureAwait(false))
        {
            throw new FeedException("AO-CAP-8306", $"{subject} could not be stored.", isFinal: false);
        }
    }

    /// <returns>Whether etcd has the status now.</returns>
    private Task<bool> StoreAsync(StatusBoard board, CancellationToken stop, bool mayWait = false)
    {
        lock (_gate)
        {
            return _storing = AfterAsync(_storing);
        }

        async Task<bool> AfterAsync(Task before)
        {
            await before.ConfigureAwait(false);
            try
            {
                DateTimeOffset now = scope.Time.GetUtcNow();
                TimeSpan elapsed = scope.Time.GetElapsedTime(0);
                StatusRecord current = board.Look(now, elapsed, _delivery?.ResolvedTs ?? 0);
                _journal.Tell(current, now);
                if ((mayWait ? _pace.Due(current, now, elapsed) : current) is not { } status)
                {
                    return false;
                }

                await (MayAct ? _store.WriteAsync(status, stop) : Task.CompletedTask).ConfigureAwait(false);
                _stored = MayAct ? status.Checkpoint : _stored;
                return MayAct;
            }
            catch (Exception failure) when (failure is EtcdException or OperationCanceledException)
            {
                _journal.Warn(failure is EtcdException ? new Finding("AO-CAP-8306", failure.Message) : null);
                return false;
            }
        }
    }
}
