using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Cli.Nodes.Api;

/// <summary>Replies of an orchestrator as answers of HTTP.</summary>
internal static class Answers
{
    /// <summary>A value.</summary>
    public static IResult Of<T>(T value, JsonTypeInfo<T> contract) => TypedResults.Json(value, contract);

    /// <summary>What has become of a command.</summary>
    public static IResult Of(object reply) => reply is Refused refused
        ? Problem(refused.Code, refused.Message)
        : Of(Told(reply), NodeJson.Default.NodeAnswer);

    /// <summary>Why something cannot be done.</summary>
    /// <param name="code">Its line in the catalogue has cause and workaround.</param>
    /// <param name="message">What is wrong; null if the catalogue says it all.</param>
    /// <param name="status">409: it may be possible at another time or at another member.</param>
    public static IResult Problem(string code, string? message = null, int status = StatusCodes.Status409Conflict)
    {
        AoError? line = Catalogue.Find(code);
        var problem = new NodeProblem(
            $"docs/errors.md#{code.ToLowerInvariant()}", message ?? line?.Message ?? code, status, code,
            line?.Cause ?? message ?? "", line?.Workaround ?? "");
        return TypedResults.Json(problem, NodeJson.Default.NodeProblem, "application/problem+json", status);
    }

    private static NodeAnswer Told(object reply) => reply switch
    {
        Resigned => new("resigned", "It has resigned."),
        ResignedByExpiry => new("resignedByExpiry", "Its leadership ended with its lease."),
        NotLeader => new("notLeader", "It is not the leader."),
        Evicted evicted => new(
            "evicted", evicted.Already ? "It was already evicted." : "It stays out of the election."),
        EvictionCancelled cancelled => new(
            "evictionCancelled", cancelled.Already ? "It was not evicted." : "It is campaigning again."),
        Drained drained => new("drained", $"All work is handed over; {Losses(drained.Report)}."),
        DrainTimedOut drained => new("drainTimedOut", $"Time ran out; {Losses(drained.Report)}."),
        Paused paused => new("paused", paused.Already ? "It was already paused." : "It has stopped ticking."),
        Resumed resumed => new("resumed", resumed.Already ? "It was not paused." : "It is ticking again."),
        TickStarted tick => new("tickStarted", $"It ticks on revision {tick.Revision}."),
        TickDeferred tick => new("tickDeferred", $"It will tick as soon as possible: {tick.Reason}."),
        Resynced resynced => new(
            "resynced", $"Resynced all keys at revision {resynced.Revision}; {resynced.Changes} differed."),
        Released released => new("released", $"{released.Count} will be retried."),
        _ => throw new InvalidOperationException($"Unexpected reply {reply} to a command."),
    };

    private static string Losses(FinishReport report) => report.HasLosses
        ? $"{report.Abandoned} groups were abandoned, {report.Undetermined} have an unknown outcome"
        : "nothing was lost";
}
