using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.Messaging;
using Akka.Actor;
using Google.Protobuf;
using Envelope = ActorOrchestrator.Activations.Envelope;

namespace ActorOrchestrator.Jobs;

/// <summary>The jobs of one kind. It finds its orchestrator at the first use, so services can be made before that has
/// started.</summary>
/// <param name="find">The orchestrators that have started.</param>
/// <param name="kind">Null for the only one whose values have this type.</param>
internal class JobsOfKind<TValue>(
    Func<IEnumerable<(OrchestratorSetting Setting, MessageSender Sender)>> find, string? kind) : IJobs<TValue>
{
    private static readonly TimeSpan MaxTimeout = TimeSpan.FromDays(1);

    private Bound? _bound;

    private Bound Own => _bound ??= Bind();

    public Task PutAsync(string id, TValue value, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(value);
        return Own.Client.PutAsync(Own.Kind, id, JobSpecs.Of(Own.Of, id, value), cancel, Own.Options);
    }

    public Task<bool> TryAddAsync(string id, TValue value, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(value);
        return Own.Client.TryAddAsync(Own.Kind, id, JobSpecs.Of(Own.Of, id, value), cancel);
    }

    public Task<JobStatus> WaitAsync(string id, CancellationToken cancel = default) =>
        Own.Client.WaitAsync(Own.Kind, id, Own.Setting.Time, cancel);

    public Task RestartAsync(string id, CancellationToken cancel = default) =>
        Own.Client.RestartAsync(Own.Kind, id, cancel);

    public Task ResetAsync(string id, CancellationToken cancel = default) => ResetToAsync(id, null, cancel);

    public Task ResetAsync<TCheckpoint>(string id, TCheckpoint checkpoint, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(checkpoint);
        ICodec<TCheckpoint> codec = Own.Of.Checkpoints as ICodec<TCheckpoint> ?? (Own.Of.IsClient
            ? new CheckedJson<TCheckpoint>(setting: Own.Setting.Options.Json)
            : throw new ArgumentException(
                $"The jobs of the kind {Own.Kind} have no checkpoint of type {TypeNames.Of(typeof(TCheckpoint))}.",
                nameof(checkpoint)));
        return ResetToAsync(id, codec.Encode(checkpoint), cancel);
    }

    public Task<bool> DeleteAsync(string id, CancellationToken cancel = default) => Own.Client.DeleteAsync(
        Own.Kind, id, Own.Setting.Time, Own.Setting.ForwardTimeout + Own.Options.StopTimeout, cancel);

    public Task PauseAsync(string id, CancellationToken cancel = default) =>
        Own.Client.PauseAsync(Own.Kind, id, cancel);

    public Task ResumeAsync(string id, CancellationToken cancel = default) =>
        Own.Client.ResumeAsync(Own.Kind, id, cancel);

    public Task MoveAsync(string id, string? member, CancellationToken cancel = default) =>
        Own.Client.MoveAsync(Own.Kind, id, member, cancel);

    public Task<JobStatus?> GetStatusAsync(string id, CancellationToken cancel = default) =>
        Own.Client.GetStatusAsync(Own.Kind, id, cancel);

    public Task<ImmutableArray<JobStatus>> ListAsync(CancellationToken cancel = default) =>
        Own.Client.ListAsync(Own.Kind, cancel);

    public Task<ImmutableArray<JobStatus>> ListPageAsync(
        int limit, string? afterId = null, CancellationToken cancel = default) =>
        Own.Client.ListPageAsync(Own.Kind, limit, afterId is null ? null : (Own.Kind, afterId), cancel);

    public Task<TReply> AskAsync<TReply>(string id, object message, CancellationToken cancel = default) =>
        AskWithinAsync<TReply>(id, message, limit: null, cancel);

    public Task<TReply> AskAsync<TReply>(
        string id, object message, TimeSpan timeout, CancellationToken cancel = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(timeout, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(timeout, MaxTimeout);
        return AskWithinAsync<TReply>(id, message, timeout, cancel);
    }

    public Task SendAsync(string id, object message, CancellationToken cancel = default) =>
        Own.Sender.SendAsync(JobAddress.Of(Own.Kind, id), message, wantsReply: false, limit: null, cancel);

    public Task<bool> EnqueueAsync(
        string jobId, object command, string? id = null, CancellationToken cancel = default) =>
        StoreAsync(jobId, command, packed => Own.Sender.Inboxes.EnqueueAsync(packed, id, Own.Options, cancel), cancel);

    public Task ScheduleAsync(
        string jobId, string name, object message, DateTimeOffset dueAt, CancellationToken cancel = default) =>
        StoreAsync(
            jobId, message, packed => Own.Sender.Inboxes.ScheduleAsync(packed, name, dueAt, Own.Options, cancel),
            cancel);

    public Task<bool> CancelReminderAsync(string jobId, string name, CancellationToken cancel = default) =>
        Own.Client.CancelReminderAsync(Own.Kind, jobId, name, cancel);

    public Task<InboxStatus?> GetInboxAsync(string jobId, CancellationToken cancel = default) =>
        Own.Client.GetInboxAsync(Own.Kind, jobId, cancel);

    public Task<int> RetryDeadLettersAsync(string jobId, string? key = null, CancellationToken cancel = default) =>
        Own.Client.RetryDeadLettersAsync(Own.Kind, jobId, key, cancel);

    public Task<int> DiscardDeadLettersAsync(string jobId, string? key = null, CancellationToken cancel = default) =>
        Own.Client.DiscardDeadLettersAsync(Own.Kind, jobId, key, cancel);

    public Task<int> RetryAllDeadLettersAsync(CancellationToken cancel = default) =>
        Own.Client.RetryAllDeadLettersAsync(Own.Kind, cancel);

    public Task<int> DiscardAllDeadLettersAsync(CancellationToken cancel = default) =>
        Own.Client.DiscardAllDeadLettersAsync(Own.Kind, cancel);

    public Task<int> RetryNowAsync(string? jobId = null, CancellationToken cancel = default) =>
        Own.Client.RetryNowAsync(Own.Kind, jobId, cancel);

    public IActorRef RefOf(string id) => Own.Sender.Refs?.Of(JobAddress.Of(Own.Kind, id))
        ?? throw new NotSupportedException("An IActorRef needs an actor system. Test it with TestHosts.");

    private async Task<TReply> AskWithinAsync<TReply>(
        string id, object message, TimeSpan? limit, CancellationToken cancel)
    {
        object? reply = await Own.Sender
            .SendAsync(JobAddress.Of(Own.Kind, id), message, wantsReply: true, limit, cancel).ConfigureAwait(false);
        return reply is TReply expected ? expected : throw new JobException(
            "AO-JOB-0323",
            $"{id} has replied with {TypeNames.Of(reply!.GetType())} instead of {TypeNames.Of(typeof(TReply))}.",
            isOutcomeUnknown: true);
    }

    private async Task<bool> StoreAsync(
        string jobId, object message, Func<Envelope, Task<bool>> store, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(message);
        OrchestratorSetting setting = Own.Setting;
        return await setting.Telemetry.Jobs.CountAsync(Own.Kind, PackAndStoreAsync()).ConfigureAwait(false);

        async Task<bool> PackAndStoreAsync()
        {
            Envelope packed = setting.Envelopes.Encode(JobAddress.Of(Own.Kind, jobId), message);
            if (!setting.DeclaredJobsStored.Task.IsCompleted
                && Own.Options.Declared.TryGetValue(jobId, out object? value))
            {
                // A service may send to its singleton before the put at its start has reached etcd.
                await Own.Client.TryAddAsync(Own.Kind, jobId, JobSpecs.Of(Own.Of, jobId, value), cancel)
                    .ConfigureAwait(false);
            }

            return await store(packed).ConfigureAwait(false);
        }
    }

    private Task ResetToAsync(string id, ByteString? checkpoint, CancellationToken cancel) => Own.Client.ResetToAsync(
        Own.Kind, id, checkpoint, Own.Setting.Time, Own.Setting.ForwardTimeout + Own.Options.StopTimeout, cancel);

    private Bound Bind()
    {
        Bound[] fitting =
        [
            .. from started in find()
               let setting = started.Setting
               from JobKind one in setting.Options.Jobs
               where one.Options is JobOptions<TValue> && (kind ?? one.Name).Equals(one.Name, StringComparison.Ordinal)
               select new Bound(
                   one, setting, started.Sender,
                   new JobClient(
                       setting.Etcd, setting.Root, setting.Options.Advanced.ReservedPath, setting.Continuations)
                   {
                       Inboxes = started.Sender.Inboxes,
                       Telemetry = setting.Telemetry.Jobs,
                   }),
        ];
        string type = typeof(TValue).Name;
        return fitting switch
        {
            [var only] => only,
            [] => throw new InvalidOperationException(
                $"No orchestrator that has started has jobs {(kind is null ? "" : $"\"{kind}\" ")}of {type}. Call "
                + $"o.AddJobs<MyActor, {type}>(\"{kind ?? "kind"}\") or AddJobClient, and use them after the host "
                + "has started."),
            _ => throw new InvalidOperationException(
                $"Several kinds of jobs have {type}: {ListText.Of(fitting.Select(one => one.Kind))}. Name one: "
                + $"[FromKeyedServices(\"{fitting[0].Kind}\")] IJobs<{type}> jobs."),
        };
    }

    private sealed record Bound(JobKind Of, OrchestratorSetting Setting, MessageSender Sender, JobClient Client)
    {
        public string Kind => Of.Name;

        public JobOptions Options => Of.Options;
    }
}
