using Akka.Actor;

namespace ActorOrchestrator;

/// <summary>The jobs of one kind, from any process. Thread-safe.</summary>
/// <remarks>
/// <para>The container has it for each kind that was added, also by <c>AddJobClient</c>. If several kinds have the
/// same type of value, it is keyed by the kind: <c>[FromKeyedServices("tenants")]</c>.</para>
/// <para>Changes need etcd, but no leader. Each returns when etcd has it, and the job follows a moment later. What
/// fails throws a <see cref="JobException"/>.</para>
/// </remarks>
/// <typeparam name="TValue">What is put for each job.</typeparam>
/// <example><code>
/// app.MapPut("/tenants/{id}", (string id, Tenant tenant, IJobs&lt;Tenant&gt; jobs) => jobs.PutAsync(id, tenant));
/// </code></example>
public interface IJobs<in TValue>
{
    /// <summary>Adds a job, or changes its value. The same value again changes nothing, so every process may put the
    /// jobs that it expects at each start. A paused job stays paused.</summary>
    /// <param name="id">1 to 256 characters.</param>
    /// <param name="value">Up to 64 KiB when it is encoded.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    Task PutAsync(string id, TValue value, CancellationToken cancel = default);

    /// <summary>Adds a job unless one with this id exists, in whatever state.</summary>
    /// <returns>False if it existed. That includes a job that this call has added in an attempt whose answer was lost.
    /// </returns>
    /// <inheritdoc cref="PutAsync" path="/param"/>
    Task<bool> TryAddAsync(string id, TValue value, CancellationToken cancel = default);

    /// <summary>Waits until a job is <see cref="JobState.Finished"/> or <see cref="JobState.Failed"/>. It keeps waiting
    /// while the job is paused or etcd is unavailable.</summary>
    /// <returns>The final status, with the value and the checkpoint.</returns>
    /// <exception cref="JobException">AO-JOB-0301: there is no such job, or it was deleted meanwhile.</exception>
    Task<JobStatus> WaitAsync(string id, CancellationToken cancel = default);

    /// <summary>Stops a job gracefully, and starts it again from its checkpoint. It ends a backoff, and also runs a
    /// finished or failed job again. A paused job stays paused.</summary>
    Task RestartAsync(string id, CancellationToken cancel = default);

    /// <summary>Stops a job, deletes its checkpoint, and lets it run again unless it was paused, finished or failed.
    /// Returns when the checkpoint is gone.</summary>
    /// <remarks>The job is paused meanwhile. If the call fails or is cancelled, the job may stay paused.</remarks>
    /// <exception cref="JobException">AO-JOB-0304: the job has not stopped in time, and keeps its checkpoint.
    /// </exception>
    Task ResetAsync(string id, CancellationToken cancel = default);

    /// <summary>Stops a job, replaces its checkpoint, and lets it run again unless it was paused, finished or failed.
    /// </summary>
    /// <inheritdoc cref="ResetAsync(string, CancellationToken)" path="/remarks|/exception"/>
    Task ResetAsync<TCheckpoint>(string id, TCheckpoint checkpoint, CancellationToken cancel = default);

    /// <summary>Stops a job, and then removes it with its checkpoint and its inbox. Returns when it is gone.</summary>
    /// <remarks>A job must not await its own deletion, which waits for it: see <see cref="IJob{TValue}.Finish"/>.
    /// New commands are refused from the start, and a warning counts those that are deleted unhandled.</remarks>
    /// <returns>False if there was no such job.</returns>
    Task<bool> DeleteAsync(string id, CancellationToken cancel = default);

    /// <summary>Stops a job until it is resumed. It keeps its checkpoint.</summary>
    Task PauseAsync(string id, CancellationToken cancel = default);

    /// <summary>Runs a paused, finished or failed job again, from its checkpoint.</summary>
    Task ResumeAsync(string id, CancellationToken cancel = default);

    /// <summary>Keeps a job on one process, whenever that process is there and has room and labels for it.</summary>
    /// <param name="id">The job.</param>
    /// <param name="member">The member id; null lets the job run anywhere again.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    Task MoveAsync(string id, string? member, CancellationToken cancel = default);

    /// <summary>Reads the status of a job, with its value and checkpoint.</summary>
    /// <returns>Null if there is no such job.</returns>
    Task<JobStatus?> GetStatusAsync(string id, CancellationToken cancel = default);

    /// <summary>Reads the status of all jobs of the kind, in the order of their ids.</summary>
    Task<ImmutableArray<JobStatus>> ListAsync(CancellationToken cancel = default);

    /// <summary>Reads the status of one page of the kind's jobs, in the order of their keys.</summary>
    /// <param name="limit">The size of the page; at least 1. A shorter page is the last.</param>
    /// <param name="afterId">The last job of the previous page, which need not exist any more; null for the first page.
    /// </param>
    /// <param name="cancel">Cancels the read.</param>
    Task<ImmutableArray<JobStatus>> ListPageAsync(
        int limit, string? afterId = null, CancellationToken cancel = default);

    /// <summary>Sends a message to the actor of a job, wherever it runs, and waits for its reply.</summary>
    /// <remarks>It is delivered at most once, and after the earlier messages of this process to that job. While the job
    /// moves or restarts, or its mailbox is full, the message is held for as long as a follower's write would be: 20
    /// seconds by default. The actor then has <see cref="AdvancedOrchestratorOptions.AskTimeout"/> to reply.</remarks>
    /// <param name="id">The job.</param>
    /// <param name="message">Its type and that of the reply need <c>AddMessage</c>.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <exception cref="JobException"><see cref="JobException.IsOutcomeUnknown"/> says whether the actor may have got
    /// it.</exception>
    Task<TReply> AskAsync<TReply>(string id, object message, CancellationToken cancel = default);

    /// <summary>Sends a message and waits for its reply, with a timeout of its own.</summary>
    /// <param name="id">The job.</param>
    /// <param name="message">Its type and that of the reply need <c>AddMessage</c>.</param>
    /// <param name="timeout">For the delivery and the reply together; up to one day.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <inheritdoc cref="AskAsync{TReply}(string, object, CancellationToken)" path="/exception"/>
    Task<TReply> AskAsync<TReply>(string id, object message, TimeSpan timeout, CancellationToken cancel = default);

    /// <summary>Sends a message without a reply. Completes when it is in the job's mailbox, where it survives restarts,
    /// moves and graceful shutdowns, but not a crash or a lost session; see <see cref="EnqueueAsync"/>.</summary>
    /// <inheritdoc cref="AskAsync{TReply}(string, object, CancellationToken)" path="/param|/exception"/>
    Task SendAsync(string id, object message, CancellationToken cancel = default);

    /// <summary>Sends a message to every job of the kind that is not paused, finished, failed or being deleted.
    /// </summary>
    /// <returns>The error for each job that has not accepted it, by id; empty if all have.</returns>
    async Task<ImmutableDictionary<string, JobException>> BroadcastAsync(
        object message, CancellationToken cancel = default)
    {
        // At 256 KiB each, these stay within what may wait in one process.
        const int SendsAtOnce = 200;
        ArgumentNullException.ThrowIfNull(message);
        var failures = ImmutableDictionary.Create<string, JobException>(StringComparer.Ordinal);
        IEnumerable<JobStatus> receivers = (await ListAsync(cancel).ConfigureAwait(false))
            .Where(job => job.State is JobState.Running or JobState.Waiting or JobState.Retrying);
        foreach (JobStatus[] some in receivers.Chunk(SendsAtOnce))
        {
            await Task.WhenAll(some.Select(job => SendToAsync(job.Id))).ConfigureAwait(false);
        }

        return failures;

        async Task SendToAsync(string id)
        {
            try
            {
                await SendAsync(id, message, cancel).ConfigureAwait(false);
            }
            catch (JobException failure)
            {
                ImmutableInterlocked.TryAdd(ref failures, id, failure);
            }
        }
    }

    /// <summary>Stores a command for a job, and completes when etcd has it. The job gets it as a
    /// <see cref="Delivery{T}"/> until a save acknowledges it, also after a crash, a pause or a move.</summary>
    /// <remarks>The commands of one job are delivered one at a time, in the order of their commits.</remarks>
    /// <param name="jobId">The job must exist, but need not run.</param>
    /// <param name="command">Its type needs <c>AddMessage</c>. Up to 64 KiB when it is encoded.</param>
    /// <param name="id">1 to 256 characters. With an id, it is safe to call again after an unknown outcome: the job
    /// ignores a repetition within <see cref="JobOptions.DuplicateWindow"/>.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <returns>False if the id was repeated, and nothing was stored.</returns>
    /// <exception cref="JobException">AO-JOB-0301: there is no such job. AO-JOB-0330: there is no room. AO-JOB-0305:
    /// etcd has failed, and <see cref="JobException.IsOutcomeUnknown"/> says whether it may be stored.</exception>
    Task<bool> EnqueueAsync(string jobId, object command, string? id = null, CancellationToken cancel = default);

    /// <summary>Sets a reminder of a job, in place of one with the same name. When it is due, the job gets it like a
    /// durable command.</summary>
    /// <param name="jobId">The job must exist, but need not run.</param>
    /// <param name="name">1 to 256 characters.</param>
    /// <param name="message">Its type needs <c>AddMessage</c>. Up to 64 KiB when it is encoded.</param>
    /// <param name="dueAt">It is never delivered before this time, by the clock of the job's process.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <inheritdoc cref="EnqueueAsync" path="/exception"/>
    Task ScheduleAsync(
        string jobId, string name, object message, DateTimeOffset dueAt, CancellationToken cancel = default);

    /// <summary>Cancels a reminder, also one that is being retried or is a dead letter. A handler that has already
    /// begun completes, but its save does not set the reminder again.</summary>
    /// <returns>False if the job has no reminder with this name.</returns>
    Task<bool> CancelReminderAsync(string jobId, string name, CancellationToken cancel = default);

    /// <summary>Reads the commands, reminders and dead letters of a job.</summary>
    /// <returns>Null if there is no such job.</returns>
    Task<InboxStatus?> GetInboxAsync(string jobId, CancellationToken cancel = default);

    /// <summary>Enqueues dead letters again, behind the commands that wait, and resets their attempts.</summary>
    /// <param name="jobId">The job.</param>
    /// <param name="key">The <see cref="InboxEntry.Key"/> of one; null for all. A retry of all leaves those with
    /// <see cref="InboxEntry.IsSaved"/> where they are. A key can also name a command or reminder that waits for that
    /// reason, which is then delivered in its place.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <returns>How many there were.</returns>
    Task<int> RetryDeadLettersAsync(string jobId, string? key = null, CancellationToken cancel = default);

    /// <summary>Deletes dead letters for good. The key may also be that of a waiting command or reminder. If the
    /// handler of that command is running, its token fires and its save is refused.</summary>
    /// <inheritdoc cref="RetryDeadLettersAsync" path="/param|/returns"/>
    Task<int> DiscardDeadLettersAsync(string jobId, string? key = null, CancellationToken cancel = default);

    /// <summary>Retries the dead letters of all jobs of the kind, except those with <see cref="InboxEntry.IsSaved"/>.
    /// </summary>
    /// <returns>How many were retried.</returns>
    Task<int> RetryAllDeadLettersAsync(CancellationToken cancel = default);

    /// <summary>Deletes the dead letters of all jobs of the kind for good.</summary>
    /// <returns>How many there were.</returns>
    Task<int> DiscardAllDeadLettersAsync(CancellationToken cancel = default);

    /// <summary>Ends the backoff of the commands and reminders that wait for a retry: those of one job, or without an
    /// id, those of all jobs of the kind.</summary>
    /// <returns>How many were waiting for a retry.</returns>
    Task<int> RetryNowAsync(string? jobId = null, CancellationToken cancel = default);

    /// <summary>An actor reference that follows the job wherever it runs, for <c>Tell</c>, <c>Ask</c>, <c>Forward</c>
    /// and <c>PipeTo</c>. The job need not exist yet.</summary>
    /// <remarks>A sender gets the first reply to each message, or a <see cref="Status.Failure"/> with a
    /// <see cref="JobException"/>. The reference never terminates, so watching it has no effect.</remarks>
    IActorRef RefOf(string id);
}
