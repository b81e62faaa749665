namespace ActorOrchestrator;

/// <summary>The jobs of one kind, from any process. Thread-safe.</summary>
/// <remarks>
/// <para>The container has it for each kind that <c>AddJobs</c> has added. If several kinds have the same type of
/// value, it is keyed by the kind: <c>[FromKeyedServices("tenants")]</c>.</para>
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

    /// <summary>Stops a job, and then removes it with its checkpoint. Returns when both are done.</summary>
    /// <remarks>A job must not await its own deletion, which waits for it: see <see cref="IJob{TValue}.Finish"/>.
    /// </remarks>
    /// <returns>False if there was no such job.</returns>
    Task<bool> DeleteAsync(string id, CancellationToken cancel = default);

    /// <summary>Stops a job until it is resumed. It keeps its checkpoint.</summary>
    Task PauseAsync(string id, CancellationToken cancel = default);

    /// <summary>Runs a paused or finished job again, from its checkpoint.</summary>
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

    /// <summary>Sends a message to the actor of a job, wherever it runs, and waits for its reply.</summary>
    /// <remarks>It is delivered at most once, and after the earlier messages of this process to that job. While the job
    /// moves or restarts, the message is held for as long as a follower's write would be: 20 seconds by default. The
    /// actor then has <see cref="OrchestratorOptions.AskTimeout"/> to reply.</remarks>
    /// <param name="id">The job.</param>
    /// <param name="message">Its type and that of the reply need <c>AddMessage</c>.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <exception cref="JobException"><see cref="JobException.IsOutcomeUnknown"/> says whether the actor may have got
    /// it.</exception>
    Task<TReply> AskAsync<TReply>(string id, object message, CancellationToken cancel = default);

    /// <summary>Sends a message without a reply. Completes when the process that runs the job has taken it.</summary>
    /// <inheritdoc cref="AskAsync" path="/param|/exception"/>
    Task SendAsync(string id, object message, CancellationToken cancel = default);
}
