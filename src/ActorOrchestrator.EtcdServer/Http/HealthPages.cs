using System.Text;
using System.Text.Json;
using ActorOrchestrator.EtcdServer.Grpc;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Answers <c>/health</c>, <c>/livez</c> and <c>/readyz</c> as etcd does.</summary>
internal sealed class HealthPages(IEtcdServices services, IServerState state)
{
    private const string Health = "/health";
    private const string Live = "/livez";
    private const string Ready = "/readyz";
    private const string DataCorruption = "data_corruption";
    private const string SerializableRead = "serializable_read";
    private const string LinearizableRead = "linearizable_read";
    private const string NonLearner = "non_learner";

    private static readonly ImmutableArray<string> LiveChecks = [SerializableRead];

    private static readonly ImmutableArray<string> ReadyChecks =
        [DataCorruption, SerializableRead, LinearizableRead, NonLearner];

    /// <summary>Whether a path is that of a page of health.</summary>
    public static bool IsOne(string path) => path is Health || ChecksOf(path).Length > 0;

    /// <summary>Serves a page of health.</summary>
    public Task ServeAsync(Exchange exchange)
    {
        Dictionary<string, StringValues> query = QueryHelpers.ParseQuery(exchange.Request.QueryString);
        string path = exchange.Request.Path;
        return path is Health ? ServeHealthAsync(exchange, query) : ServeChecksAsync(exchange, ChecksOf(path), query);
    }

    // A path names all checks of a group, or one: /readyz, /readyz/non_learner.
    private static ImmutableArray<string> ChecksOf(string path)
    {
        string group = path.StartsWith(Live, StringComparison.Ordinal) ? Live : Ready;
        ImmutableArray<string> all = group is Live ? LiveChecks : ReadyChecks;
        return IsGroup(path)
            ? all
            : [.. all.Where(check => path.Equals($"{group}/{check}", StringComparison.Ordinal))];
    }

    private static bool IsGroup(string path) => path is Live or Ready;

    private async Task ServeHealthAsync(Exchange exchange, Dictionary<string, StringValues> query)
    {
        bool isSerializable = query.GetValueOrDefault("serializable") == "true";
        string reason = AlarmReason(query.GetValueOrDefault("exclude"))
            ?? (isSerializable || state.HasLeader ? null : "RAFT NO LEADER")
            ?? (await ReadAsync(isSerializable).ConfigureAwait(false) is { } failure ? $"RANGE ERROR:{failure}" : "");
        bool isHealthy = reason.Length == 0;
        (isHealthy ? state.Metrics.HealthSuccesses : state.Metrics.HealthFailures).Increment();
        await exchange.AnswerAsync(
            isHealthy ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable,
            $$"""{"health":"{{(isHealthy ? "true" : "false")}}","reason":"{{JsonEncodedText.Encode(reason)}}"}""")
            .ConfigureAwait(false);
    }

    private string? AlarmReason(StringValues excluded) => state.Alarms
        .Select(member => member.Alarm)
        .Where(alarm => alarm is not AlarmType.Corrupt)
        .Concat(state.IsCorrupt ? [AlarmType.Corrupt] : [])
        .Where(alarm => !excluded.Contains(NameOf(alarm), StringComparer.Ordinal))
        .Select(alarm => $"ALARM {NameOf(alarm)}")
        .FirstOrDefault();

    private static string NameOf(AlarmType alarm) => alarm switch
    {
        AlarmType.Nospace => "NOSPACE",
        AlarmType.Corrupt => "CORRUPT",
        _ => "UNKNOWN",
    };

    private async Task ServeChecksAsync(
        Exchange exchange, ImmutableArray<string> checks, Dictionary<string, StringValues> query)
    {
        StringValues excluded = IsGroup(exchange.Request.Path) ? query.GetValueOrDefault("exclude") : default;
        string group = exchange.Request.Path.Split('/')[1];
        var lines = new StringBuilder();
        var isHealthy = true;
        foreach (string check in checks.Where(check => !excluded.Contains(check, StringComparer.Ordinal)))
        {
            string? failure = await CheckAsync(check).ConfigureAwait(false);
            isHealthy &= failure is null;
            state.Metrics.HealthChecks.Add(group, check, isHealthy: failure is null);
            lines.Append(failure is null ? $"[+]{check} ok\n" : $"[-]{check} failed: {failure}\n");
        }

        if (isHealthy)
        {
            string text = query.ContainsKey("verbose") ? $"{lines}ok\n" : "ok\n";
            await exchange.AnswerAsync(StatusCodes.Status200OK, text).ConfigureAwait(false);
        }
        else
        {
            await exchange.AnswerAsync(StatusCodes.Status503ServiceUnavailable, $"{lines}\n").ConfigureAwait(false);
        }
    }

    /// <returns>What is wrong; null if nothing is.</returns>
    private ValueTask<string?> CheckAsync(string check) => check switch
    {
        DataCorruption => new(state.IsCorrupt ? "alarm activated" : null),
        SerializableRead => ReadAsync(isSerializable: true),
        LinearizableRead => ReadAsync(isSerializable: false),
        NonLearner => new(state.IsLearner ? "not supported for learner" : null),
        _ => throw new ArgumentOutOfRangeException(nameof(check), check, "There is no such check."),
    };

    // The service has a deadline of its own.
    private async ValueTask<string?> ReadAsync(bool isSerializable)
    {
        try
        {
            // Of all keys, so that it does not matter which there are.
            var everything = Google.Protobuf.ByteString.CopyFrom(0);
            var request = new RangeRequest
            {
                Key = everything,
                RangeEnd = everything,
                KeysOnly = true,
                Limit = 1,
                Serializable = isSerializable,
            };
            _ = await services.CallAsync(EtcdMethods.Range, request, ServerCall.Internal).ConfigureAwait(false);
            return null;
        }
        catch (Exception e)
        {
            // Whatever it is, it is what the monitor is to see.
            return e.Message;
        }
    }
}
