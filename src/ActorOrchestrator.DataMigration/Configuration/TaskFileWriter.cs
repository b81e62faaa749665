using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Writes a stored task as a file that <see cref="TaskFile"/> reads, once its secrets are filled in.</summary>
/// <remarks>The stored form has the names of the file, but for the target's server and the settings of instances.
/// </remarks>
internal static class TaskFileWriter
{
    public static JsonObject Write(TaskConfig task)
    {
        TaskConfig written = task with
        {
            TargetDatabase = task.TargetDatabase with { Server = null },
            Instances = [.. task.Instances.Select((_, index) => WithoutDerivedSettings(task, index))],
        };
        JsonObject file = JsonSerializer.SerializeToNode(written, DmJson.Default.TaskConfig)!.AsObject();
        Prune(file);
        foreach ((string name, _) in file.Where(field => field.Value is JsonObject { Count: 0 }).ToArray())
        {
            file.Remove(name);
        }

        if (task.TargetDatabase.Server is { } server)
        {
            file["target-database"] = Write(server);
        }

        return file;
    }

    // Settings that a program has made have no fields to come from. They stay, so that the file is refused rather than
    // taken without them.
    private static TaskInstance WithoutDerivedSettings(TaskConfig task, int index)
    {
        TaskInstance instance = task.Instances[index];
        SubtaskSettings? derived = new InstanceFields(task, index).Settings(new Findings("", ""));

        // Version 0.2.0 has stored the fields of these settings without reading them.
        SubtaskSettings? earlier = derived is null
            ? null
            : derived with { OnDuplicate = DuplicateRows.Error, Validates = false };
        return instance.Settings is null || new[] { derived, earlier }.Any(
            settings => JsonNode.DeepEquals(JsonOf(instance), JsonOf(instance with { Settings = settings })))
            ? instance with { Settings = null }
            : instance;

        JsonNode? JsonOf(TaskInstance one) =>
            JsonSerializer.SerializeToNode(new TaskConfig(task.Name) { Instances = [one] }, DmJson.Default.TaskConfig);
    }

    private static JsonObject Write(DatabaseServer server)
    {
        var fields = new JsonObject
        {
            ["host"] = server.Host,
            ["port"] = server.Port,
            ["user"] = server.User,
            ["password"] = server.Password?.ToString(),
            ["max-allowed-packet"] = server.MaxAllowedPacket is 0 ? null : server.MaxAllowedPacket,
            ["tls"] = server.Tls,
            ["security"] = server switch
            {
                { Security: { } tls } => Write(tls, hasMode: server.Tls is not null),
                _ when server.Unknown?.ContainsKey("security") is true => [], // It was written, and empty.
                _ => null,
            },
        };
        Prune(fields);
        if (!server.Session.IsEmpty)
        {
            // An empty value counts here, as in sql_mode.
            fields["session"] =
                new JsonObject(server.Session.Select(one => KeyValuePair.Create(one.Key, (JsonNode?)one.Value)));
        }

        return fields;
    }

    private static JsonObject Write(TlsSettings tls, bool hasMode) => new()
    {
        ["ssl-ca-base64"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(tls.Ca)),
        ["ssl-cert-base64"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(tls.Certificate)),
        ["ssl-key-base64"] = tls.Key?.ToString(),
        ["verify-host"] = hasMode ? null : tls.VerifyHost,
    };

    /// <summary>Removes what nobody has written: the versions of records, and empty fields.</summary>
    private static void Prune(JsonNode? node)
    {
        foreach (JsonNode? item in node as JsonArray ?? [])
        {
            Prune(item);
        }

        foreach ((string name, JsonNode? value) in (node as JsonObject)?.ToArray() ?? [])
        {
            Prune(value);
            if ((name is "v" && value is JsonValue) || value?.ToJsonString() is null or "\"\"" or "[]")
            {
                node!.AsObject().Remove(name);
            }
        }
    }
}
