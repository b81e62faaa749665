namespace ActorOrchestrator;

/// <summary>What one instance of a job knows of its right to run. Thread-safe.</summary>
/// <remarks>Ask for it in the actor's constructor; the other parameters come from the container.</remarks>
public interface IJob
{
    /// <summary>The id of the job, or the name of the singleton.</summary>
    string Id { get; }

    /// <summary>The member id of this process.</summary>
    string MemberId { get; }

    /// <summary>The fencing token: larger for each later owner. Pass it with every write outside etcd, and have the
    /// receiver refuse a token below the largest that it has seen for this job.</summary>
    /// <remarks>An instance that is restarted in the same process keeps the token.</remarks>
    long Token { get; }

    /// <summary>Whether this instance may still act. Computed from the clock at each read, so a process that wakes from
    /// a pause learns at once that it was replaced. It can be paused again before it acts: only <see cref="Token"/>
    /// protects against that.</summary>
    bool IsHeld { get; }

    /// <summary>Fires when the instance is asked to end: it may finish its step, and save. Also fires with
    /// <see cref="Lost"/>.</summary>
    /// <remarks><see cref="JobOptions.Lifetime"/> says whether a method that then returns has finished.</remarks>
    CancellationToken Stopping { get; }

    /// <summary>Fires when the instance must not act any more: at the local deadline of the session, before another
    /// process can take over; when its time to stop is over; and when it has ended.</summary>
    CancellationToken Lost { get; }

    /// <summary>A scope of the container that ends with the instance.</summary>
    IServiceProvider Services { get; }

    /// <summary>The orchestrator's clock, which is virtual in a simulation.</summary>
    TimeProvider Time { get; }
}

/// <summary>A job with a value.</summary>
/// <typeparam name="TValue">What was put for it.</typeparam>
public interface IJob<out TValue> : IJob
{
    /// <summary>What was put for it. It changes only if <see cref="JobOptions.RestartOnChange"/> is off.</summary>
    TValue Value { get; }

    /// <summary>Says that the job is done. The instance is asked to stop, and can still save. The job runs again only
    /// when it is resumed, or has another value than the one that was read last.</summary>
    /// <remarks>A method can simply return instead. An actor that only stops itself counts as failed, since Akka also
    /// stops actors for errors, such as those of a journal.</remarks>
    void Finish();

    /// <summary>Acknowledges a command or a reminder without saving a checkpoint.</summary>
    /// <inheritdoc cref="CommitAsync" path="/exception"/>
    Task AcknowledgeAsync(IDelivery delivery) => CommitAsync(new JobChanges().Acknowledge(delivery));

    /// <summary>Commits changes of inboxes without a checkpoint, and completes when etcd has them. While etcd is away,
    /// it waits.</summary>
    /// <exception cref="OperationCanceledException">AO-JOB-0310: this instance has lost the job. The changes may or may
    /// not be committed.</exception>
    /// <exception cref="JobException">Nothing is committed. AO-JOB-0301 or AO-JOB-0330: a receiver does not exist, or
    /// its inbox is full; this instance then ends, unless <see cref="JobChanges.ContinueOnRefusal"/> is set.
    /// AO-JOB-0302 or AO-JOB-0320: a message is too large, or is not registered.</exception>
    /// <exception cref="InvalidOperationException">The delivery was acknowledged before, or another instance has
    /// received it.</exception>
    Task CommitAsync(JobChanges changes);

    /// <summary>For a job that is a method: waits for its next durable command or reminder. That comes only after the
    /// previous one was acknowledged. If the method throws before it acknowledges, the delivery has failed.</summary>
    /// <returns>Null when the job is asked to stop.</returns>
    /// <exception cref="InvalidOperationException">The job is an actor, which gets a <see cref="Delivery{T}"/> as a
    /// message, or another call is waiting.</exception>
    /// <example><code>
    /// while (await job.ReceiveAsync() is { } delivery)
    /// {
    ///     await job.SaveAsync(imported += ((Import)delivery.Message).Rows, acknowledge: delivery);
    /// }
    /// </code></example>
    Task<IDelivery?> ReceiveAsync();
}

/// <summary>A job that saves its progress.</summary>
/// <typeparam name="TValue">What was put for it.</typeparam>
/// <typeparam name="TCheckpoint">Its progress.</typeparam>
/// <example><code>
/// Position at = job.Checkpoint ?? Position.Start;
/// at = await importer.CopyAsync(job.Value, at, job.Token, job.Lost);
/// await job.SaveAsync(at);
/// </code></example>
public interface IJob<out TValue, TCheckpoint> : IJob<TValue>
{
    /// <summary>What had been saved when this instance started; the default of its type if nothing had.</summary>
    TCheckpoint? Checkpoint { get; }

    /// <summary>The last checkpoint that etcd has accepted; <see cref="Checkpoint"/> until this instance saves. A child
    /// actor that Akka restarts within the instance resumes from this one.</summary>
    TCheckpoint? LastCheckpoint { get; }

    /// <summary>Stores the progress, and completes when etcd has it. It waits while etcd is unavailable.</summary>
    /// <remarks>Of saves that wait together, only the last is written. A graceful stop writes those that were not
    /// awaited, too. If the handler of a delivery saves and the delivery is then not acknowledged, the message becomes
    /// a dead letter instead of being applied again.</remarks>
    /// <param name="checkpoint">Up to 256 KiB when it is encoded.</param>
    /// <exception cref="OperationCanceledException">AO-JOB-0310: this instance has lost the job. The next one may or
    /// may not begin with this checkpoint, but no checkpoint of a later owner is overwritten.</exception>
    /// <exception cref="JobException">AO-JOB-0302: it is too large.</exception>
    Task SaveAsync(TCheckpoint checkpoint);

    /// <summary>Stores the progress and acknowledges a command or a reminder, in one transaction. So the message
    /// changes the stored state exactly once.</summary>
    /// <inheritdoc cref="IJob{TValue}.CommitAsync" path="/exception"/>
    Task SaveAsync(TCheckpoint checkpoint, IDelivery acknowledge) =>
        SaveAsync(checkpoint, new JobChanges().Acknowledge(acknowledge));

    /// <summary>Stores the progress, an acknowledgement, commands for other jobs and reminders, in one transaction.
    /// </summary>
    /// <inheritdoc cref="IJob{TValue}.CommitAsync" path="/exception"/>
    Task SaveAsync(TCheckpoint checkpoint, JobChanges changes);
}
