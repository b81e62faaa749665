using System.Collections.Concurrent;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Stores the commands of a batch in the inboxes of their jobs.</summary>
/// <remarks>Each job has one command in flight, because an inbox that refuses a command may accept the next one. The
/// commands of different jobs share etcd transactions.</remarks>
internal sealed class JobSender(SinkContext feed)
{
    // Enough to fill the transactions. With 64 KiB each, it is a quarter of what a process may have waiting.
    private const int JobsAtOnce = 256;

    // Redeliveries come only at the start, long before this many jobs are reached.
    private const int JobsRemembered = 100_000;

    private static readonly TimeSpan FullInboxDelay = TimeSpan.FromMilliseconds(250);

    // By command id; false while the outcome is unknown. A batch may be retried for longer than inboxes remember ids.
    private readonly ConcurrentDictionary<string, bool> _stored = new(StringComparer.Ordinal);

    // The jobs that have accepted a command from this sender.
    private readonly ConcurrentDictionary<string, bool> _reached = new(StringComparer.Ordinal);

    public Task SendAsync(List<JobCommand> commands, BatchProgress progress, CancellationToken cancel)
    {
        if (commands is [])
        {
            return Task.CompletedTask;
        }

        progress.WaitFor(static () => "etcd has not stored the commands for the jobs yet.");
        return Parallel.ForEachAsync(
            commands.GroupBy(command => command.Job, StringComparer.Ordinal),
            new ParallelOptions { MaxDegreeOfParallelism = JobsAtOnce, CancellationToken = cancel },
            async (job, _) =>
            {
                // Another job's failure does not cancel these, since their outcome would then be unknown.
                foreach (JobCommand command in job)
                {
                    await SendAsync(command, progress, cancel).ConfigureAwait(false);
                }
            });
    }

    public void EndBatch()
    {
        _stored.Clear();
        if (_reached.Count > JobsRemembered)
        {
            _reached.Clear();
        }
    }

    private async Task StoreAsync(JobCommand command, string id, CancellationToken cancel)
    {
        bool isFirstAttempt = _stored.TryAdd(id, false);
        if (await command.Enqueue(id, cancel).ConfigureAwait(false))
        {
            _reached[command.Job] = true;
        }
        else if (isFirstAttempt && _reached.ContainsKey(command.Job))
        {
            // The id of an earlier change had expired, so the job has received that change again. This one must be
            // repeated too, also if this attempt fails, or the job would end with the older state.
            _stored.TryRemove(id, out _);
            await command.Enqueue(null, cancel).ConfigureAwait(false);
        }

        _stored[id] = true;
    }

    private async Task SendAsync(JobCommand command, BatchProgress progress, CancellationToken cancel)
    {
        string id = command.IdIn(feed);
        while (!_stored.GetValueOrDefault(id))
        {
            feed.RequireSession();
            try
            {
                await StoreAsync(command, id, cancel).ConfigureAwait(false);
                progress.Step();
            }
            catch (JobException full) when (full.Code is JobException.InboxFullCode)
            {
                progress.WaitFor(() => $"{command.Job} cannot take another change yet. {full.Message}");
                await Task.Delay(FullInboxDelay, feed.Time, cancel).ConfigureAwait(false);
            }
            catch (JobException overLimit) when (overLimit.Code is JobException.LimitExceededCode)
            {
                throw new SinkException(
                    $"A change of {command.Change.Table} cannot be sent to its actor. {overLimit.Message} Deploy a "
                    + $"corrected id function or limit, or a {command.RowType} without the large columns."
                    + SourceAdvice.Skip(feed.Feed, command.Change.Origin),
                    innerException: overLimit);
            }
        }
    }
}
