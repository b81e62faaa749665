using ActorOrchestrator.Dashboard.Streaming;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>The member in this process: what it has gone through, and what it can be asked. Thread-safe.</summary>
/// <param name="orchestrator">Its orchestrator.</param>
/// <param name="name">Tells its name, once it has started.</param>
/// <param name="stopHost">Ends the process.</param>
internal sealed class OwnMember(IOrchestrator orchestrator, Func<string> name, Action stopHost) : IDisposable
{
    private readonly CancellationTokenSource _draining = new();
    private long _conflicts;

    /// <summary>The member of the other cluster, if the process is a member of two.</summary>
    public OwnMember? Twin { get; set; }

    public ImmutableArray<OwnMember> WithTwin => Twin is null ? [this] : [this, Twin];

    /// <summary>Fires when it begins to hand its work over.</summary>
    public CancellationToken Draining => _draining.Token;

    public IOrchestrator Orchestrator => orchestrator;

    public string Name => name();

    public EventLog Log { get; } = new();

    /// <summary>Gives a route's handler the member that its group is for.</summary>
    public static ValueTask<OwnMember?> BindAsync(HttpContext http) => new(Of(http));

    public static OwnMember Of(HttpContext http) =>
        http.GetEndpoint()?.Metadata.GetMetadata<OwnMember>() ?? http.RequestServices.GetRequiredService<OwnMember>();

    public void Dispose()
    {
        foreach (OwnMember member in WithTwin)
        {
            member._draining.Dispose();
        }
    }

    /// <summary>Takes in what has happened.</summary>
    public void Take(OrchestratorEvent happened)
    {
        if (happened is OrchestratorEvent.DrainProgressed)
        {
            _draining.Cancel();
        }

        if (happened is OrchestratorEvent.GroupSettled { Group.Outcome: GroupOutcome.Committed committed })
        {
            Interlocked.Add(ref _conflicts, committed.Attempts - 1);
        }

        if (NodeEvent.Of(Name, happened) is { } told)
        {
            Log.Add(told);
        }
    }

    public async Task<NodeStatus> StatusAsync(CancellationToken cancel) =>
        NodeStatus.Of(await orchestrator.AskAsync(new GetStatus(), cancel), Interlocked.Read(ref _conflicts));

    /// <summary>Of all reactors that run.</summary>
    public async Task<ImmutableArray<NodeQuarantine>> QuarantineAsync(CancellationToken cancel)
    {
        var aside = ImmutableArray.CreateBuilder<NodeQuarantine>();
        foreach (TreeStatus tree in (await orchestrator.AskAsync(new GetStatus(), cancel)).Trees)
        {
            if (await orchestrator.AskAsync(new GetQuarantine(tree.Reactor), cancel) is QuarantineIs found)
            {
                aside.AddRange(found.Keys.Select(key =>
                    new NodeQuarantine(tree.Reactor, "key", $"{key.Key}", key.Code, key.Reason)));
                aside.AddRange(found.Groups.Select(group =>
                    new NodeQuarantine(tree.Reactor, "group", group.Name, group.Code, group.Reason)));
            }
        }

        return aside.ToImmutable();
    }

    /// <summary>Carries out a command.</summary>
    /// <param name="command">What.</param>
    /// <param name="response">The answer to the caller: after a drain, the process ends when it has been sent.</param>
    /// <param name="cancel">Stops waiting, except for a drain.</param>
    /// <exception cref="ApiException">It is refused.</exception>
    public async Task<NodeAnswer> DoAsync(MemberCommand command, HttpResponse response, CancellationToken cancel)
    {
        string reason = command.Detail ?? "requested through the API";
        object reply = command.Order switch
        {
            MemberOrder.Resign => await orchestrator.AskAsync(new Resign(reason), cancel),
            MemberOrder.Evict => await orchestrator.AskAsync(new Evict(reason), cancel),
            MemberOrder.CancelEvict => await orchestrator.AskAsync(new CancelEvict(), cancel),
            MemberOrder.Drain => await DrainAsync(response),
            MemberOrder.Pause => await orchestrator.AskAsync(new PauseTicks(command.Reactor), cancel),
            MemberOrder.Resume => await orchestrator.AskAsync(new ResumeTicks(command.Reactor), cancel),
            MemberOrder.Tick => await orchestrator.AskAsync(new TickNow(command.Reactor), cancel),
            MemberOrder.Resync => await orchestrator.AskAsync(new Resync(command.Reactor), cancel),
            MemberOrder.Release =>
                await orchestrator.AskAsync(new ReleaseQuarantine(command.Detail, command.Reactor), cancel),
            _ => throw new InvalidOperationException($"Unknown order {command.Order}."),
        };
        return MemberCommand.AnswerOf(reply);
    }

    // A drained member does nothing any more, so its process ends.
    private async Task<object> DrainAsync(HttpResponse response)
    {
        IDrainReply[] replies =
            await Task.WhenAll(WithTwin.Select(member => member.Orchestrator.AskAsync(new Drain()).AsTask()));
        response.OnCompleted(() =>
        {
            stopHost();
            return Task.CompletedTask;
        });
        return Array.Find(replies, reply => reply is not Drained { Report.HasLosses: false }) ?? replies[0];
    }
}
