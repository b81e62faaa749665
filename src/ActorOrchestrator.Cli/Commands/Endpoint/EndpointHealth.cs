using System.Globalization;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Endpoint;

/// <summary><c>ao endpoint health</c>.</summary>
internal sealed class EndpointHealth : EndpointVerb
{
    // Any key does: the read proves that the member reaches a quorum. It is the one that etcdctl reads.
    private const string Key = "health";

    public EndpointHealth()
        : base(
            "health", "Shows whether each endpoint is healthy; the exit code is 5 if one is not.", "ao endpoint health")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        ImmutableArray<Answer<string>> answers = await AskAsync(call, (etcd, one) => AskAsync(etcd, one, stop), stop);
        call.Print(new Report(
            ["endpoint", "health", new("took", "s"), "error"],
            [.. answers.Select(Row)])
        {
            Document = new JsonArray([.. answers.Select(Document)]),
        });
        return answers.All(answer => answer.Value is null) ? ExitCodes.Unreachable
            : answers.Any(answer => Error(answer) is not null) ? ExitCodes.Unhealthy
            : ExitCodes.Done;
    }

    /// <returns>What is wrong although it answers; empty if nothing is.</returns>
    private static async Task<string> AskAsync(IEtcdClient etcd, CallOptions one, CancellationToken stop)
    {
        try
        {
            await etcd.Kv.GetAsync(Key, one, stop);
        }
        catch (EtcdException refused) when (refused.Is(EtcdErrorTexts.PermissionDenied))
        {
            // Permission denied: it was decided by a quorum, so the member is well.
        }

        try
        {
            AlarmResponse found = await etcd.Maintenance.AlarmAsync(new AlarmRequest(), one, stop);
            IEnumerable<string> alarms = found.Alarms.Select(alarm => alarm.Alarm.ToString().ToUpperInvariant());
            return found.Alarms.Count == 0 ? "" : $"alarms: {string.Join(", ", alarms)}";
        }
        catch (EtcdException refused) when (refused.Is(EtcdErrorTexts.PermissionDenied))
        {
            // Some releases of etcd list their alarms only to root.
            return "";
        }
    }

    private static string? Error(Answer<string> answer) =>
        answer.Failure?.Text ?? (answer.Value is "" ? null : answer.Value);

    private static Row Row(Answer<string> answer) =>
        new(answer.Endpoint.ToString(), Error(answer) is null, answer.Took, Error(answer));

    private static JsonObject Document(Answer<string> answer)
    {
        string? error = Error(answer);
        var json = new JsonObject
        {
            ["endpoint"] = answer.Endpoint.ToString(),
            ["health"] = error is null,
            ["took"] = string.Create(CultureInfo.InvariantCulture, $"{answer.Took.TotalMilliseconds}ms"),
        };
        if (error is not null)
        {
            json["error"] = error;
        }

        return json;
    }
}
