using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Testing.Clusters;

/// <summary>Advances virtual time in each call until that is done, so that a test can await it.</summary>
internal sealed class SimulatedJobs<TValue>(IJobs<TValue> jobs, VirtualTime time) : IJobs<TValue>
{
    public Task PutAsync(string id, TValue value, CancellationToken cancel = default) =>
        Run(() => jobs.PutAsync(id, value, cancel));

    public Task<bool> TryAddAsync(string id, TValue value, CancellationToken cancel = default) =>
        Run(() => jobs.TryAddAsync(id, value, cancel));

    public Task<JobStatus> WaitAsync(string id, CancellationToken cancel = default) =>
        Run(() => jobs.WaitAsync(id, cancel));

    public Task RestartAsync(string id, CancellationToken cancel = default) => Run(() => jobs.RestartAsync(id, cancel));

    public Task ResetAsync(string id, CancellationToken cancel = default) => Run(() => jobs.ResetAsync(id, cancel));

    public Task ResetAsync<TCheckpoint>(string id, TCheckpoint checkpoint, CancellationToken cancel = default) =>
        Run(() => jobs.ResetAsync(id, checkpoint, cancel));

    public Task<bool> DeleteAsync(string id, CancellationToken cancel = default) =>
        Run(() => jobs.DeleteAsync(id, cancel));

    public Task PauseAsync(string id, CancellationToken cancel = default) => Run(() => jobs.PauseAsync(id, cancel));

    public Task ResumeAsync(string id, CancellationToken cancel = default) => Run(() => jobs.ResumeAsync(id, cancel));

    public Task MoveAsync(string id, string? member, CancellationToken cancel = default) =>
        Run(() => jobs.MoveAsync(id, member, cancel));

    public Task<JobStatus?> GetStatusAsync(string id, CancellationToken cancel = default) =>
        Run(() => jobs.GetStatusAsync(id, cancel));

    public Task<ImmutableArray<JobStatus>> ListAsync(CancellationToken cancel = default) =>
        Run(() => jobs.ListAsync(cancel));

    public Task<ImmutableArray<JobStatus>> ListPageAsync(
        int limit, string? afterId = null, CancellationToken cancel = default) =>
        Run(() => jobs.ListPageAsync(limit, afterId, cancel));

    public Task<TReply> AskAsync<TReply>(string id, object message, CancellationToken cancel = default) =>
        Run(() => jobs.AskAsync<TReply>(id, message, cancel));

    public Task<TReply> AskAsync<TReply>(
        string id, object message, TimeSpan timeout, CancellationToken cancel = default) =>
        Run(() => jobs.AskAsync<TReply>(id, message, timeout, cancel));

    public Akka.Actor.IActorRef RefOf(string id) => jobs.RefOf(id);

    public Task SendAsync(string id, object message, CancellationToken cancel = default) =>
        Run(() => jobs.SendAsync(id, message, cancel));

    public Task<bool> EnqueueAsync(
        string jobId, object command, string? id = null, CancellationToken cancel = default) =>
        Run(() => jobs.EnqueueAsync(jobId, command, id, cancel));

    public Task ScheduleAsync(
        string jobId, string name, object message, DateTimeOffset dueAt, CancellationToken cancel = default) =>
        Run(() => jobs.ScheduleAsync(jobId, name, message, dueAt, cancel));

    public Task<bool> CancelReminderAsync(string jobId, string name, CancellationToken cancel = default) =>
        Run(() => jobs.CancelReminderAsync(jobId, name, cancel));

    public Task<InboxStatus?> GetInboxAsync(string jobId, CancellationToken cancel = default) =>
        Run(() => jobs.GetInboxAsync(jobId, cancel));

    public Task<int> RetryDeadLettersAsync(string jobId, string? key = null, CancellationToken cancel = default) =>
        Run(() => jobs.RetryDeadLettersAsync(jobId, key, cancel));

    public Task<int> DiscardDeadLettersAsync(string jobId, string? key = null, CancellationToken cancel = default) =>
        Run(() => jobs.DiscardDeadLettersAsync(jobId, key, cancel));

    public Task<int> RetryAllDeadLettersAsync(CancellationToken cancel = default) =>
        Run(() => jobs.RetryAllDeadLettersAsync(cancel));

    public Task<int> DiscardAllDeadLettersAsync(CancellationToken cancel = default) =>
        Run(() => jobs.DiscardAllDeadLettersAsync(cancel));

    public Task<int> RetryNowAsync(string? jobId = null, CancellationToken cancel = default) =>
        Run(() => jobs.RetryNowAsync(jobId, cancel));

    private Task Run(Func<Task> call)
    {
        time.Run(call);
        return Task.CompletedTask;
    }

    private Task<T> Run<T>(Func<Task<T>> call) => Task.FromResult(time.Run(call));
}
