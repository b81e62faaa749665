using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The attributes and fields of a schema of Kafka Connect or Avro, or those that JSON implies. Pure.</summary>
internal sealed class FieldList
{
    private const int MaxChars = 120;

    // The names say what a number means, such as milliseconds or microseconds.
    private static readonly string[] TypeAttributes = ["type", "name", "connect.name", "logicalType"];

    private readonly Dictionary<string, string> _attributes = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, FieldList> _fields = new(StringComparer.Ordinal);

    public FieldList(JsonNode? schema, JsonNode? payload)
    {
        if (schema is not null)
        {
            AddSchema(schema);
        }
        else if (payload is not null)
        {
            AddPayload(payload);
        }

        // An envelope describes its row twice, or only in before: for a delete, and in Avro.
        if (_fields.ContainsKey("op") && _fields.Remove("before", out FieldList? row) && row._fields.Count > 0)
        {
            _fields["after"] = row;
        }
    }

    /// <summary>A null without a schema fits any type.</summary>
    public IEnumerable<string> DifferencesTo(FieldList feed, string path = "")
    {
        if (_attributes.Count is 0 || feed._attributes.Count is 0)
        {
            yield break;
        }

        foreach (string name in _fields.Keys.Union(feed._fields.Keys, StringComparer.Ordinal))
        {
            string field = path is "" ? name : $"{path}.{name}";
            FieldList? written = _fields.GetValueOrDefault(name);
            IEnumerable<string> differences = (written, feed._fields.GetValueOrDefault(name)) switch
            {
                (null, _) => [$"{field} is only in the feed"],
                (_, null) => [$"{field} is only in the topic"],
                (_, var own) => written.DifferencesTo(own, field),
            };
            foreach (string difference in differences)
            {
                yield return difference;
            }
        }

        string subject = path is "" ? "the schema" : path;
        foreach (string name in _attributes.Keys.Union(feed._attributes.Keys, StringComparer.Ordinal))
        {
            (string? written, string? own) =
                (_attributes.GetValueOrDefault(name), feed._attributes.GetValueOrDefault(name));
            if (!string.Equals(written, own, StringComparison.Ordinal))
            {
                yield return $"{subject} has {Shown(name, written)} in the topic, {Shown(name, own)} in the feed";
            }
        }

        if (!_fields.Keys.Where(feed._fields.ContainsKey)
            .SequenceEqual(feed._fields.Keys.Where(_fields.ContainsKey), StringComparer.Ordinal))
        {
            yield return $"{subject} has its fields in another order";
        }
    }

    /// <summary>Whether a consumer would get another type for a value. A field that only one side has is a column that
    /// was added or dropped, unless they have no field in common.</summary>
    public bool ChangesTypeTo(FieldList feed)
    {
        if (_attributes.Count is 0 || feed._attributes.Count is 0)
        {
            return false;
        }

        if (_fields.Count is 0 || feed._fields.Count is 0)
        {
            return TypeAttributes.Any(name => !string.Equals(
                _attributes.GetValueOrDefault(name), feed._attributes.GetValueOrDefault(name),
                StringComparison.Ordinal));
        }

        string[] common = [.. _fields.Keys.Where(feed._fields.ContainsKey)];
        return common is [] || common.Any(name => _fields[name].ChangesTypeTo(feed._fields[name]));
    }

    private static string Shown(string name, string? value) => value switch
    {
        null => $"no {name}",
        { Length: > MaxChars } => $"{name} {string.Concat(value.EnumerateRunes().Take(MaxChars))}…",
        _ => $"{name} {value}",
    };

    private void AddSchema(JsonNode? schema)
    {
        if (schema is JsonArray union)
        {
            _attributes["optional"] = "true";
            AddSchema(union.FirstOrDefault(branch => branch is not JsonValue || $"{branch}" is not "null"));
        }
        else if (schema is JsonValue)
        {
            _attributes["type"] = $"{schema}";
        }

        foreach ((string name, JsonNode? value) in schema as JsonObject ?? [])
        {
            if (name is "type")
            {
                AddSchema(value);
            }
            else if (name is "fields" && value is JsonArray fields)
            {
                foreach (JsonObject field in fields.OfType<JsonObject>())
                {
                    _fields[$"{field["field"] ?? field["name"]}"] = new FieldList(field, null);
                }
            }
            else
            {
                _attributes[name] = value?.ToJsonString() ?? "null";
            }
        }
    }

    private void AddPayload(JsonNode payload)
    {
        JsonValueKind kind = payload.GetValueKind();
        _attributes["type"] =
            kind is JsonValueKind.True or JsonValueKind.False ? "boolean" : $"{kind}".ToLowerInvariant();
        foreach ((string name, JsonNode? value) in payload as JsonObject ?? [])
        {
            _fields[name] = new FieldList(null, value);
        }
    }
}
