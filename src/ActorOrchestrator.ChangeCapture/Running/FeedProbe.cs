using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Looks at the ends of a feed without running it, and without disturbing it if it runs.</summary>
/// <remarks>Its findings and exceptions are redacted.</remarks>
internal sealed class FeedProbe(CaptureScope scope, FeedSpec spec)
{
    private const string ServerNotReady = "AO-CAP-8101";

    /// <summary>A check must also work before there is a cluster.</summary>
    private static readonly TimeSpan StoreTimeout = TimeSpan.FromSeconds(3);

    private readonly IChangeSource _source = new SourceContext(spec, scope.Etcd, scope.Time)
    {
        ServerId = 0x8000_0000 | (uint)RandomNumberGenerator.GetInt32(int.MaxValue),
        IsVisitor = true,
    }.Open();

    public FeedSpec Spec => spec;

    /// <summary>All that is wrong with both ends.</summary>
    public async Task<ImmutableArray<Finding>> CheckAsync(CancellationToken stop)
    {
        ImmutableArray<Finding>[] ends = await Task.WhenAll(
            CheckSourceAsync(stop), RedactFailureAsync(() => CheckSinkAsync(stop))).ConfigureAwait(false);
        return [.. ends.SelectMany(all => all).Select(spec.Redactor.Redact)];
    }

    /// <summary>Compares the feed's messages with the last records of its topics. Both ends must have passed the
    /// check. For a feed that has started, differences are only warnings.</summary>
    /// <exception cref="FeedException">An end cannot be reached.</exception>
    public async Task<SwitchResult> CompareAsync(CancellationToken stop)
    {
        if (!SwitchCheck.AppliesTo(spec)
            || !scope.Sinks.TryGetValue(spec.Sink.Type, out Func<SinkContext, IChangeSink>? make))
        {
            return new SwitchResult(0, []);
        }

        IChangeSink sink = make(new SinkContext(spec, 0, static () => true, scope.Time, scope.SessionTtl));
        await using (sink.ConfigureAwait(false))
        {
            (int records, ImmutableArray<Finding> found) =
                await RedactFailureAsync(() => SwitchCheck.RunAsync(_source, sink, stop)).ConfigureAwait(false);
            bool passes = found.All(one => one.IsWarning)
                || await AskStoreAsync(HasStartedAsync, stop).ConfigureAwait(false) is true;
            return new SwitchResult(
                records, [.. found.Select(one => spec.Redactor.Redact(passes ? one with { IsWarning = true } : one))]);
        }
    }

    /// <summary>All findings, by whether the feed may be applied in spite of them.</summary>
    /// <param name="client">Of its cluster: a feed that has run may have rules for columns that are gone.</param>
    /// <param name="feed">The file.</param>
    /// <param name="mayBeAway">Whether an end that does not answer is let pass.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<ILookup<bool, Finding>> JudgeAsync(
        FeedClient client, FeedDefinition feed, bool mayBeAway, CancellationToken stop)
    {
        ImmutableArray<Finding> found = await CheckAsync(stop).ConfigureAwait(false);
        if (SwitchCheck.AppliesTo(spec) && found.All(one => one.IsWarning)
            && !await HasStartedAsync(client, stop).ConfigureAwait(false))
        {
            try
            {
                found = found.AddRange((await CompareAsync(stop).ConfigureAwait(false)).Findings);
            }
            catch (FeedException failure)
            {
                found = found.Add(failure.Finding);
            }
        }

        Finding[] unmatched = [.. found.Where(one => one.IsUnmatchedRule)];
        Finding[]? refused =
            unmatched is [] ? [] : await client.FindRefusedRulesAsync(feed, unmatched, stop).ConfigureAwait(false);
        Finding[] followed = [.. unmatched.Except(refused ?? unmatched)];
        return found.ToLookup(one => one.IsWarning || (mayBeAway && one.IsPassing) || followed.Contains(one));
    }

    /// <summary>Which tables go where, and the rules of <c>tables</c> that match nothing.</summary>
    /// <exception cref="FeedException">The source cannot be read.</exception>
    public async Task<TableRoutes> RoutesAsync(CancellationToken stop) =>
        TableRoutes.Of(spec, await RedactFailureAsync(() => _source.TablesAsync(stop)).ConfigureAwait(false));

    /// <summary>The messages from now on, as lines of JSON; an empty line first, once nothing can be missed.</summary>
    /// <exception cref="FeedException">The source cannot be read.</exception>
    public async IAsyncEnumerable<string> TailAsync([EnumeratorCancellation] CancellationToken stop)
    {
        var rules = new RowRules(spec);
        var messages = MessageWriter.For(spec);
        var marks = TransactionMarks.For(spec);
        var buffer = new OutputBuffer();
        Cursor start = await RedactFailureAsync(() => _source.BeginAsync(new Cursor(), stop)).ConfigureAwait(false);
        yield return "";
        await foreach (Piece piece in ReadAsync(start, stop).ConfigureAwait(false))
        {
            List<Change> sent = [];
            foreach (Change change in piece.Changes)
            {
                rules.Apply(change, sent);
            }

            foreach (Change change in marks?.Apply(sent, piece.Ended, piece.IsDdl) ?? sent)
            {
                byte[] lines =
                    buffer.ToArray(scope.Time.GetUtcNow(), (to, now) => messages.WriteLines(change, now, to));
                foreach (string line in Encoding.UTF8.GetString(lines).Split('\n')[..^1])
                {
                    yield return line;
                }
            }
        }
    }

    public async Task<ImmutableArray<Finding>> CheckSourceAsync(CancellationToken stop)
    {
        try
        {
            ImmutableArray<Finding> found =
                await RedactFailureAsync(() => _source.CheckAsync(stop)).ConfigureAwait(false);
            bool isServerReady = !found.Any(one => one is { Code: ServerNotReady, IsWarning: false });
            if (isServerReady && spec.Start is not null)
            {
                var start = new StartPosition(spec.Start, spec.StartOffset);
                found = found.AddRange(
                    await RedactFailureAsync(() => CheckStartAsync(start, stop)).ConfigureAwait(false));
            }

            return [.. found.Select(spec.Redactor.Redact)];
        }
        catch (FeedException failure)
        {
            return [failure.Finding];
        }
    }

    private async Task<ImmutableArray<Finding>> CheckStartAsync(StartPosition start, CancellationToken stop)
    {
        bool? isUsed =
            await AskStoreAsync((client, cancel) => client.UsesStartAsync(spec, cancel), stop).ConfigureAwait(false);
        if (isUsed is false)
        {
            return [];
        }

        try
        {
            ResolvedStart resolved = await _source.ResolveAsync(start, stop).ConfigureAwait(false);
            ImmutableArray<Finding> found = await _source.CheckAsync(resolved, stop).ConfigureAwait(false);
            return resolved.Warning is { } warning ? found.Add(warning) : found;
        }
        catch (FeedException refusal)
        {
            const string Unknown = " If the feed has already passed its start, ignore this: its status could not be "
                + "read from etcd.";
            return [refusal.Finding with { Reason = refusal.Reason + (isUsed is null ? Unknown : "") }];
        }
    }

    private async Task<bool> HasStartedAsync(FeedClient client, CancellationToken stop) =>
        await client.StoredAsync(spec, stop).ConfigureAwait(false) is var (_, status) && !SwitchCheck.IsPending(status);

    /// <returns>Null if etcd cannot be read.</returns>
    private async Task<bool?> AskStoreAsync(Func<FeedClient, CancellationToken, Task<bool>> ask, CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(StoreTimeout, scope.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        try
        {
            return await ask(new FeedClient(scope.Etcd, scope.Keys.Cluster, scope.Time), either.Token)
                .ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is EtcdException or OperationCanceledException
            && !stop.IsCancellationRequested)
        {
            return null;
        }
    }

    private async IAsyncEnumerable<Piece> ReadAsync(Cursor start, [EnumeratorCancellation] CancellationToken stop)
    {
        IAsyncEnumerator<Piece> pieces = _source.ReadAsync(start, stop).GetAsyncEnumerator(stop);
        await using (pieces.ConfigureAwait(false))
        {
            while (await RedactFailureAsync(() => pieces.MoveNextAsync().AsTask()).ConfigureAwait(false))
            {
                yield return pieces.Current;
            }
        }
    }

    private async Task<T> RedactFailureAsync<T>(Func<Task<T>> call)
    {
        try
        {
            return await call().ConfigureAwait(false);
        }
        catch (Exception failure) when (MayQuoteFeed(failure) && spec.Redactor.IsRevealedBy(failure))
        {
            throw spec.Redactor.Redact(failure);
        }

        // No reference reaches these two, and callers tell them by their types.
        static bool MayQuoteFeed(Exception failure) => failure is not (OperationCanceledException or EtcdException);
    }

    private async Task<ImmutableArray<Finding>> CheckSinkAsync(CancellationToken stop)
    {
        if (spec.Sink.TlsRefusal is { } refusal)
        {
            return [refusal];
        }

        if (!scope.Sinks.TryGetValue(spec.Sink.Type, out Func<SinkContext, IChangeSink>? make))
        {
            string known = string.Join(", ", scope.Sinks.Keys.Order(StringComparer.Ordinal));
            return
            [
                new("AO-CAP-8303", $"The sink {spec.Sink.Type} is not one of {known}: only an application that has "
                    + "added it can run this feed.")
                { IsWarning = true },
            ];
        }

        ImmutableArray<QualifiedName> tables = await OwnTablesAsync(stop).ConfigureAwait(false);
        ImmutableArray<Finding> shared = [.. TopicOwners.Check(spec, tables)];
        try
        {
            IChangeSink sink = make(new SinkContext(spec, 0, static () => true, scope.Time, scope.SessionTtl));
            await using (sink.ConfigureAwait(false))
            {
                return sink is IBuiltInSink own
                    ? shared.AddRange(await own.CheckAsync(tables, stop).ConfigureAwait(false))
                    : shared;
            }
        }
        catch (SinkException failure)
        {
            return shared.Add(failure.Finding);
        }
    }

    /// <returns>None if the sink does not ask, or the source cannot be read, which its own check reports.</returns>
    private async Task<ImmutableArray<QualifiedName>> OwnTablesAsync(CancellationToken stop)
    {
        try
        {
            return spec.Sink.Type is SinkSpec.Kafka || TopicOwners.AreNeeded(spec)
                ? [.. (await _source.TablesAsync(stop).ConfigureAwait(false)).Where(spec.Filter.Passes)]
                : [];
        }
        catch (FeedException)
        {
            return [];
        }
    }
}
