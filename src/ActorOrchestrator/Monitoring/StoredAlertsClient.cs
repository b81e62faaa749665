using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Monitoring;

/// <summary>The key in which the leader leaves the alerts for the other members. It has no texts, which can quote a
/// user's data.</summary>
internal sealed class StoredAlertsClient(IEtcdClient etcd, KeyPrefix root, string reservedPath)
{
    /// <summary>Stands for alerts that cannot be computed or read.</summary>
    public static readonly Alert Unknown = new(Severity.Warning, Area.Store, "alerts", "") { Code = "AO-ORC-0112" };

    // A forecast changes at each poll, and is stored again only when the time left is off by this share.
    private const double DeadlineTolerance = 0.25;

    private static readonly CallOptions Call = new() { Deadline = TimeSpan.FromSeconds(2) };

    private readonly string _key = $"{root}{reservedPath}/alerts";

    public async Task<StoredAlertList> ReadAsync(CancellationToken stop)
    {
        var request = new RangeRequest { Key = ByteString.CopyFromUtf8(_key) };
        RangeResponse read = await etcd.Kv.RangeAsync(request, Call, stop).ConfigureAwait(false);
        return read.Kvs is [var stored]
            ? new StoredAlertList(Parse(stored.Value), stored.Lease, read.Header.Revision)
            : new StoredAlertList([], Lease: null, read.Header.Revision);
    }

    /// <summary>Compares with what is stored, not with the last write: the key may be the last leader's, or restored.
    /// </summary>
    public async Task UpdateAsync(
        StoredAlertList stored, ImmutableArray<Alert> alerts, long lease, DateTimeOffset now, CancellationToken stop)
    {
        if ((stored.Lease ?? lease) == lease && stored.Alerts.Length == alerts.Length
            && stored.Alerts.Zip(alerts).All(pair => IsCurrent(pair.First, pair.Second, now)))
        {
            return;
        }

        ImmutableArray<Alert> withoutTexts = [.. alerts.Select(alert => alert with { Text = "", Entity = null })];
        var put = new PutRequest
        {
            Key = ByteString.CopyFromUtf8(_key),
            Value = ByteString.CopyFromUtf8(
                JsonSerializer.Serialize(withoutTexts, AlertJson.Default.ImmutableArrayAlert)),
            Lease = lease,
        };
        await etcd.Kv.PutAsync(put, Call, stop).ConfigureAwait(false);
    }

    private static bool IsCurrent(Alert stored, Alert alert, DateTimeOffset now)
    {
        bool hasDeadline = (stored.Deadline, alert.Deadline) is ({ } old, { } due)
            ? (old - due).Duration() <= (due - now).Duration() * DeadlineTolerance
            : stored.Deadline == alert.Deadline;
        return hasDeadline && AlertBook.IdOf(stored) == AlertBook.IdOf(alert);
    }

    private static ImmutableArray<Alert> Parse(ByteString value)
    {
        try
        {
            ImmutableArray<Alert> alerts =
                JsonSerializer.Deserialize(value.Span, AlertJson.Default.ImmutableArrayAlert);
            return alerts.IsDefault || alerts.Any(alert => alert is null) ? [Unknown] : alerts;
        }
        catch (JsonException)
        {
            return [Unknown]; // A later release has written it. A leader replaces it.
        }
    }
}

/// <param name="Alerts">As the leader has stored them.</param>
/// <param name="Lease">Of the key; null if there is no key.</param>
/// <param name="Revision">Of the store.</param>
internal sealed record StoredAlertList(ImmutableArray<Alert> Alerts, long? Lease, long Revision);

/// <summary>Alerts format 1.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters = [typeof(CamelCaseConverter<Severity>), typeof(CamelCaseConverter<Area>)])]
[JsonSerializable(typeof(ImmutableArray<Alert>))]
internal sealed partial class AlertJson : JsonSerializerContext
{
    internal sealed class CamelCaseConverter<T>() : JsonStringEnumConverter<T>(JsonNamingPolicy.CamelCase)
        where T : struct, Enum;
}
