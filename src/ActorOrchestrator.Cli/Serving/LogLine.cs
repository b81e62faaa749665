using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>An event of the server's log. Pure.</summary>
/// <param name="Time">When, in the machine's time zone.</param>
/// <param name="Level">How much it matters.</param>
/// <param name="Text">A sentence, with whatever users have called their members and keys.</param>
internal sealed record LogLine(DateTimeOffset Time, LogLevel Level, string Text)
{
    /// <summary>Its id in the reference; 0 for what the process says of itself.</summary>
    public EventId Event { get; init; }

    /// <summary>The failure behind it, which may have several lines.</summary>
    public string? Error { get; init; }

    /// <summary>The values in <see cref="Text"/>, by name.</summary>
    public IEnumerable<KeyValuePair<string, object?>> Fields { get; init; } = [];

    private string Stamp => Time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.ffffffZ", CultureInfo.InvariantCulture);

    private string Caller => Event.Name is { } name ? $"etcdserver/{name}" : "etcdmain";

    private string ZapLevel => Level switch
    {
        <= LogLevel.Debug => "debug",
        LogLevel.Information => "info",
        LogLevel.Warning => "warn",
        LogLevel.Error => "error",
        _ => "fatal",
    };

    /// <summary>As it is written, without its end.</summary>
    public string ToString(LogFormat format) => format switch
    {
        LogFormat.Json => Json(withHead: true),
        LogFormat.Console => $"{Stamp}\t{ZapLevel}\t{Caller}\t{UserText.Escape(Text)}\t{Json(withHead: false)}",
        _ => Plain(),
    };

    private string Plain()
    {
        string mark = Level switch
        {
            >= LogLevel.Error => "ERROR  ",
            LogLevel.Warning => "WARNING  ",
            _ => "",
        };
        string now = Time.ToString(LineFormatter.Stamp, CultureInfo.InvariantCulture);
        return $"{now}  {mark}{UserText.Escape(Text)} {UserText.EscapeLines(Error ?? "")}".TrimEnd();
    }

    private string Json(bool withHead)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes, new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
        {
            json.WriteStartObject();
            if (withHead)
            {
                json.WriteString("level", ZapLevel);
                json.WriteString("ts", Stamp);
                json.WriteString("caller", Caller);
                json.WriteString("msg", Text);
            }

            Write(json, "event-id", Event.Id == 0 ? null : Event.Id);
            foreach ((string name, object? value) in Fields.Where(field => field.Key is not "{OriginalFormat}"))
            {
                string key = JsonNamingPolicy.KebabCaseLower.ConvertName(name);
                Write(json, key is "level" or "ts" or "caller" or "msg" or "error" ? $"event-{key}" : key, value);
            }

            Write(json, "error", Error);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }

    private static void Write(Utf8JsonWriter json, string name, object? value)
    {
        switch (value)
        {
            case null:
                break;
            case int or long:
                json.WriteNumber(name, Convert.ToInt64(value, CultureInfo.InvariantCulture));
                break;
            case ulong id:
                // As etcd writes the ids of members and clusters, which a number of JSON would round.
                json.WriteString(name, id.ToString("x", CultureInfo.InvariantCulture));
                break;
            default:
                json.WriteString(name, Convert.ToString(value, CultureInfo.InvariantCulture));
                break;
        }
    }
}
