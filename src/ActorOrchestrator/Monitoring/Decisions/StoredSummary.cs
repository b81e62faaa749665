using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization;
using Google.Protobuf;

namespace ActorOrchestrator.Monitoring;

/// <summary>What the leader publishes about jobs. It is JSON in gzip, because etcd's history keeps every version, and
/// the rows are much alike. Pure.</summary>
/// <param name="Version">Of the format.</param>
/// <param name="Limits">Of the last leader. A tool has no other way to know them.</param>
/// <param name="Term">Null if readers must read the jobs themselves.</param>
internal sealed record StoredSummary(int Version, InboxLimits Limits, TermSummary? Term)
{
    public const int MaxBytes = 64 * 1024;

    private const int Format = 1;
    private const int SmallInboxWeight = 1_000;

    /// <summary>What an absent or unreadable key means.</summary>
    public static StoredSummary None { get; } = new(Format, InboxLimits.Default, Term: null);

    /// <returns>Null if no key is needed.</returns>
    public static ByteString? Encode(JobSummary summary, InboxLimits limits, FenceToken term, DateTimeOffset now)
    {
        // A small cluster is cheap to read. Its readers then see each change at once, and its leader writes nothing.
        bool isSmall = summary is { Count: <= JobSummary.MaxRows, InboxWeight: <= SmallInboxWeight };
        if (!isSmall)
        {
            // The list of alerts is bounded, and applies the rules that need an alert's health, which is not stored.
            JobSummary whole = summary with { Alerts = AlertList.Of([new WorkloadReport(summary.Alerts)], now) };
            foreach (JobSummary candidate in (JobSummary[])[whole, whole with { FirstRows = [] }])
            {
                ByteString value = Encode(limits, new(term.Key.Bytes.ToStringUtf8(), term.CreateRevision, candidate));
                if (value.Length <= MaxBytes)
                {
                    return value;
                }
            }
        }

        bool hasDefaults = limits.Total == InboxLimits.Default.Total && limits.Kinds.Count == 0;
        return hasDefaults || summary.Count == 0 ? null : Encode(limits, term: null);
    }

    public static StoredSummary Decode(ByteString value)
    {
        try
        {
            using var json = new GZipStream(new MemoryStream(value.ToByteArray()), CompressionMode.Decompress);
            StoredSummary? stored = JsonSerializer.Deserialize(json, SummaryJson.Default.StoredSummary);
            return stored is { Version: Format } ? stored : None;
        }
        catch (Exception fault) when (fault is JsonException or InvalidDataException)
        {
            return None;
        }
    }

    private static ByteString Encode(InboxLimits limits, TermSummary? term)
    {
        using var bytes = new MemoryStream();
        using (var json = new GZipStream(bytes, CompressionLevel.Optimal))
        {
            JsonSerializer.Serialize(json, new StoredSummary(Format, limits, term), SummaryJson.Default.StoredSummary);
        }

        return UnsafeByteOperations.UnsafeWrap(bytes.ToArray());
    }
}

/// <summary>A summary, which is current while the leader's key exists with this create revision.</summary>
internal sealed record TermSummary(string LeaderKey, long CreateRevision, JobSummary Summary);

/// <summary>Summary format 1.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(StoredSummary))]
internal sealed partial class SummaryJson : JsonSerializerContext;
