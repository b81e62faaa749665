using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorOrchestrator.Keys;

/// <summary>Identifies a job. Only this type knows how its text is composed.</summary>
[JsonConverter(typeof(Converter))]
internal readonly record struct JobAddress
{
    private const int MaxIdLength = 256;
    private const char Separator = '/';

    private JobAddress(string path) => Path = path;

    /// <summary>The receiver of a reply, which goes to a session.</summary>
    public static JobAddress None { get; } = new("");

    /// <summary>As it appears in keys, messages and logs: the kind, a slash and the escaped id.</summary>
    public string Path { get; }

    public bool IsJob => KindLength >= 0;

    public string Kind => IsJob ? Path[..KindLength] : Path;

    public string Id
    {
        get
        {
            string escaped = Path[(KindLength + 1)..];
            return IdText.Unescape(escaped) ?? escaped;
        }
    }

    private int KindLength => Path.IndexOf(Separator, StringComparison.Ordinal);

    public static implicit operator string(JobAddress address) => address.Path;

    /// <exception cref="JobException">The id is invalid.</exception>
    public static JobAddress Of(string kind, string id)
    {
        ArgumentException.ThrowIfNullOrEmpty(kind);
        ArgumentNullException.ThrowIfNull(id);
        RequireName(id, "id of a job");
        return new JobAddress($"{IdText.Escape(kind)}{Separator}{IdText.Escape(id)}");
    }

    /// <summary>Takes a <see cref="Path"/> from a key or a stored message.</summary>
    public static JobAddress FromPath(string path) => new(path);

    /// <param name="name">Becomes a segment of a key.</param>
    /// <param name="what">For the message, such as "id of a job".</param>
    /// <exception cref="JobException">It cannot be part of a key.</exception>
    public static void RequireName(string name, string what)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (name.Length is 0 or > MaxIdLength)
        {
            throw new JobException(
                "AO-JOB-0302", $"The {what} has {name.Length} characters. Allowed: 1 to {MaxIdLength}.");
        }

        // Half a character has no bytes in a key.
        if (name.AsSpan().ContainsAnyInRange('\ud800', '\udfff')
            && !Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(name)).Equals(name, StringComparison.Ordinal))
        {
            throw new JobException("AO-JOB-0302", $"The {what} has half of a surrogate pair.");
        }
    }

    public override string ToString() => Path;

    internal sealed class Converter : JsonConverter<JobAddress>
    {
        public override JobAddress Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            FromPath(reader.GetString() ?? throw new JsonException("The address of a job is null."));

        public override void Write(Utf8JsonWriter writer, JobAddress value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.Path);
    }
}
