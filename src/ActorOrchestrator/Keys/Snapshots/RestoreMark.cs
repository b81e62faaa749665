using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf;

namespace ActorOrchestrator.Keys.Snapshots;

/// <summary>Records which store a cluster's keys belong to, so that a restore of them is noticed. Pure.</summary>
/// <remarks>etcd's own restore keeps the cluster id if its flags are the same, but starts a new Raft log. Each entry of
/// that log raises the revision by at most one, so within one history the Raft index never loses ground to the
/// revision. After a restore it has lost all entries of the old log.</remarks>
/// <param name="ClusterId">Of the store.</param>
/// <param name="RaftLead">The Raft index minus the revision; null if the server does not tell its index.</param>
internal sealed record RestoreMark(ulong ClusterId, long? RaftLead)
{
    private const int Format = 1;

    // A million epochs for each second, so that a second restore of the same backup also gets higher ones.
    private const int EpochBitsPerSecond = 20;
    private const long MinEpochStep = 1L << 32;

    /// <summary>Whether a restore was noticed, and no operator has released the work since.</summary>
    public bool IsHeld { get; init; }

    /// <summary>Added to the revisions that fence writes outside etcd, because a restore can lower revisions.</summary>
    public long EpochOffset { get; init; }

    /// <summary>Reads a mark. One that cannot be read holds the work, since it may have said so.</summary>
    public static RestoreMark Read(ByteString value)
    {
        try
        {
            using var document = JsonDocument.Parse(value.Memory);
            JsonElement root = document.RootElement;
            JsonElement lead = root.GetProperty("raftLead");
            string cluster = root.GetProperty("cluster").ToString();
            return new RestoreMark(
                ulong.Parse(cluster, NumberStyles.HexNumber, CultureInfo.InvariantCulture),
                lead.ValueKind is JsonValueKind.Null ? null : lead.GetInt64())
            {
                IsHeld = root.GetProperty("held").GetBoolean(),
                EpochOffset = root.GetProperty("epochOffset").GetInt64(),
            };
        }
        catch (Exception damaged) when (damaged is JsonException or KeyNotFoundException or InvalidOperationException
            or FormatException or OverflowException)
        {
            return new RestoreMark(ClusterId: 0, RaftLead: null) { IsHeld = true };
        }
    }

    public ByteString Write() => ByteString.CopyFromUtf8(new JsonObject
    {
        ["v"] = Format,
        ["cluster"] = ClusterId.ToString("x", CultureInfo.InvariantCulture),
        ["raftLead"] = RaftLead,
        ["held"] = IsHeld,
        ["epochOffset"] = EpochOffset,
    }.ToJsonString());

    /// <param name="store">The store as it is now. Its lead must be an upper bound, as this one's is a lower bound.
    /// </param>
    public bool IsOfEarlierHistory(RestoreMark store) =>
        (ClusterId != 0 && store.ClusterId != 0 && ClusterId != store.ClusterId) || store.RaftLead < RaftLead;

    /// <summary>The mark with which work continues in a restored store.</summary>
    public RestoreMark ContinuedIn(RestoreMark store, DateTimeOffset now) => store with
    {
        EpochOffset = Math.Max(EpochOffset + MinEpochStep, now.ToUnixTimeSeconds() << EpochBitsPerSecond),
    };
}
