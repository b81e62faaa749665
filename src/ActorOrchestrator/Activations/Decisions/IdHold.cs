using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Activations;

/// <summary>Says where etcd shows that the code which has sent an id may still be retried. The id is remembered until
/// that is over. Pure.</summary>
/// <remarks>The process that expires ids need not have the code of the sender, such as a feed. So the sender describes
/// the condition as data: keys that exist, or a member of a JSON value.</remarks>
/// <param name="Keys">It holds while one of them exists. One that ends with a slash stands for all below it.</param>
internal sealed record IdHold([property: JsonPropertyName("k")] string[] Keys)
{
    /// <summary>If set, the existence of the only key is not enough. These names lead to a member of the JSON in the
    /// first line of its value, which must equal <see cref="Text"/> or be less than <see cref="Below"/>.</summary>
    [JsonPropertyName("p")]
    public string[]? Member { get; init; }

    [JsonPropertyName("t")]
    public string? Text { get; init; }

    [JsonPropertyName("b")]
    public long? Below { get; init; }

    /// <summary>They must be read at one revision, because a command moves between its keys.</summary>
    public IEnumerable<RequestOp> Reads() => Keys.Select(key =>
    {
        KeyRange range = key.EndsWith('/') ? KeyRange.Prefix(key) : KeyRange.Single(key);
        return Op.Get(new RangeRequest { Key = range.Key, RangeEnd = range.End, CountOnly = Member is null });
    });

    /// <param name="found">The answers to <see cref="Reads"/>.</param>
    public bool Holds(IEnumerable<RangeResponse> found) => Member is null
        ? found.Any(range => range.Count > 0)
        : found.SelectMany(range => range.Kvs).Any(stored => Matches(stored.Value.Span));

    private bool Matches(ReadOnlySpan<byte> value)
    {
        int end = value.IndexOf((byte)'\n');
        if (end == 0)
        {
            return false;
        }

        try
        {
            var element = JsonElement.Parse(end < 0 ? value : value[..end]);
            foreach (string name in Member!)
            {
                if (!element.TryGetProperty(name, out element))
                {
                    return false;
                }
            }

            return Text is null ? element.GetInt64() < Below : element.ValueEquals(Text);
        }
        catch (Exception damage) when (damage is JsonException or InvalidOperationException or FormatException)
        {
            return true; // The work may continue once an operator has repaired its key.
        }
    }
}
