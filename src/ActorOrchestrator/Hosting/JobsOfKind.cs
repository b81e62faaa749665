using ActorOrchestrator.Api.Jobs;
using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.Deciding.Jobs;
using ActorOrchestrator.Running.Context;
using Google.Protobuf;

namespace ActorOrchestrator.Hosting;

/// <summary>The jobs of one kind. It finds its orchestrator at the first use, so services can be made before that has
/// started.</summary>
/// <param name="find">The orchestrators that have started.</param>
/// <param name="kind">Null for the only one whose values have this type.</param>
internal class JobsOfKind<TValue>(
    Func<IEnumerable<(OrchestratorSetting Setting, MessageSender Sender)>> find, string? kind) : IJobs<TValue>
{
    private const int MaxValueBytes = 64 * 1024;
    private const int MaxWeight = 1_000_000;
    private const int MaxNeedsLength = 4_096;

    private Bound? _bound;

    private Bound Own => _bound ??= Bind();

    public Task PutAsync(string id, TValue value, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(value);
        JobOptions<TValue> options = Own.Options;
        ByteString bytes = options.Codec!.Encode(value);
        int weight = options.Weight(value);
        string[] needs = [.. options.Needs(value).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        if (bytes.Length > MaxValueBytes || weight is < 1 or > MaxWeight
            || needs.Sum(one => one.Length) > MaxNeedsLength)
        {
            throw new JobException(
                "AO-JOB-0302",
                $"The job {id} has a value of {bytes.Length} bytes, a weight of {weight}, and {needs.Length} labels. "
                + $"Allowed: {MaxValueBytes} bytes, a weight of 1 to {MaxWeight}, labels of "
                + $"{MaxNeedsLength} characters.");
        }

        var spec = new JobSpec(Weight: weight, Needs: needs.Length > 0 ? needs : null) { Value = bytes };
        return Own.Client.PutAsync(Own.Kind, id, spec, cancel);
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

    public async Task<TReply> AskAsync<TReply>(string id, object message, CancellationToken cancel = default)
    {
        object? reply = await Own.Sender.SendAsync(JobKeys.PathOf(Own.Kind, id), message, wantsReply: true, cancel)
            .ConfigureAwait(false);
        return reply is TReply expected ? expected : throw new JobException(
            "AO-JOB-0323", $"{id} has replied with {reply!.GetType().Name} instead of {typeof(TReply).Name}.",
            isOutcomeUnknown: true);
    }

    public Task SendAsync(string id, object message, CancellationToken cancel = default) =>
        Own.Sender.SendAsync(JobKeys.PathOf(Own.Kind, id), message, wantsReply: false, cancel);

    private Bound Bind()
    {
        Bound[] fitting =
        [
            .. from started in find()
               let setting = started.Setting
               from JobKind one in setting.Options.Jobs
               where one.Options is JobOptions<TValue> && (kind ?? one.Name).Equals(one.Name, StringComparison.Ordinal)
               select new Bound(
                   one.Name, (JobOptions<TValue>)one.Options, setting, started.Sender,
                   new JobClient(setting.Etcd, setting.Root, setting.Options.ReservedPath, setting.Continuations)),
        ];
        string type = typeof(TValue).Name;
        return fitting switch
        {
            [var only] => only,
            [] => throw new InvalidOperationException(
                $"No orchestrator that has started has jobs {(kind is null ? "" : $"\"{kind}\" ")}of {type}. Type "
                + $"o.AddJobs<MyActor, {type}>(\"{kind ?? "kind"}\"), and use them after the host has started."),
            _ => throw new InvalidOperationException(
                $"Several kinds of jobs have {type}: {ListText.Of(fitting.Select(one => one.Kind))}. Name one: "
                + $"[FromKeyedServices(\"{fitting[0].Kind}\")] IJobs<{type}> jobs."),
        };
    }

    private sealed record Bound(
        string Kind, JobOptions<TValue> Options, OrchestratorSetting Setting, MessageSender Sender, JobClient Client);
}
