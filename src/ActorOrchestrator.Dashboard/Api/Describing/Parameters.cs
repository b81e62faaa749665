using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api.Describing;

/// <summary>The parameters of routes, and what they mean. A name has one meaning in all of them.</summary>
internal static class Parameters
{
    /// <summary>Those that a caller gives, in the path or the query.</summary>
    public static IEnumerable<(string Name, Type Type, bool IsInQuery, bool IsRequired)> Of(RouteEndpoint route) =>
        from parameter in route.Metadata.GetOrderedMetadata<IParameterBindingMetadata>()
        let type = parameter.ParameterInfo.ParameterType
        where parameter.HasTryParse || type == typeof(string) || type == typeof(string[])
        let name = JsonNamingPolicy.CamelCase.ConvertName(parameter.Name)
        select (name, type, route.RoutePattern.GetParameter(name) is null, !parameter.IsOptional && !type.IsArray);

    /// <summary>Names the parameter of a request that could not be bound, which ASP.NET Core does not tell.</summary>
    public static string FaultOf(HttpContext http)
    {
        foreach ((string name, Type type, bool isInQuery, bool isRequired) in Of((RouteEndpoint)http.GetEndpoint()!))
        {
            string? text = isInQuery ? http.Request.Query[name] : http.GetRouteValue(name) as string;
            if (text is null && isRequired)
            {
                return $"The parameter {name} is missing.";
            }

            if (text is not null && Expected(Nullable.GetUnderlyingType(type) ?? type, text) is { } expected)
            {
                return $"The parameter {name} must be {expected}.";
            }
        }

        return "A parameter has the wrong type.";
    }

    /// <returns>Null for an unknown name.</returns>
    public static string? Meaning(string name) => name switch
    {
        "after" => "Only events after this id. The header Last-Event-ID does the same for a stream.",
        "check" => "False does not connect to the servers; use it when only the workers can reach them.",
        "code" => "Such as AO-API-9501.",
        "dryRun" => "If true, reports what would happen without changing anything.",
        "endpoint" => "An endpoint listed by GET /store.",
        "execute" => "Optimistic locks: true executes the DDLs, false skips them.",
        "expect" => "Only if the key still has this mod revision; 0 for a key that must not exist.",
        "feed" => "The name of a changefeed.",
        "force" => "Pessimistic locks: true removes the lock even if no source executes the DDLs.",
        "from" => "The value of next in the previous response.",
        "id" => "The id of a job.",
        "key" => @"A key. Write \\ for a backslash, and \xNN for a byte.",
        "kind" => "A kind of jobs, as it was named in AddJobs.",
        "limit" => "At most so many, the worst first. The header X-Total-Count tells how many match.",
        "lock" => "The id of a lock.",
        "member" => "The name of a member.",
        "move" => "source=worker; can be repeated.",
        "offset" => "How many to leave out at the beginning.",
        "operation" => "The id of an operation.",
        "order" => "The action to perform.",
        "prefix" => "The key prefix; all visible keys by default.",
        "reactor" => "The name of a reactor.",
        "reason" => "A reason, which is written to the log.",
        "removeMeta" => "True discards the checkpoints of earlier runs.",
        "revision" => "The revision to read at; the newest by default.",
        "root" => "The root of the member, if two of that name are shown.",
        "search" => "Only those with this text in their name, state, member or reason.",
        "since" => "Only entries after this time.",
        "skip" => "With resume: the GTID of a transaction that the changefeed leaves out.",
        "source" => "The id of a source. When a pessimistic lock is unlocked, the one that executes the DDLs.",
        "state" => "Only jobs in this state.",
        "subject" => "Only entries about this subject, such as source:s1.",
        "table" => "Optimistic locks: the waiting table, such as `db`.`t`.",
        "task" => "The name of a task.",
        "to" => "The id of an etcd member.",
        "what" => "The key or group to release, all by default; or the reason of a resignation or eviction.",
        "worker" => "The name of a worker.",
        _ => null,
    };

    /// <returns>Null if the text is of the type.</returns>
    private static string? Expected(Type type, string text)
    {
        if (type.GenericTypeArguments is [{ IsEnum: true } choice])
        {
            string[] words = [.. Enum.GetValuesAsUnderlyingType(choice).Cast<object>()
                .Select(value => Words.Of(Enum.ToObject(choice, value)))];
            return words.Contains(text, StringComparer.OrdinalIgnoreCase) ? null : $"one of {string.Join(", ", words)}";
        }

        return Type.GetTypeCode(type) switch
        {
            TypeCode.Boolean when !bool.TryParse(text, out _) => "true or false",
            TypeCode.Int32 when !int.TryParse(text, CultureInfo.InvariantCulture, out _) => "a whole number",
            TypeCode.Int64 when !long.TryParse(text, CultureInfo.InvariantCulture, out _) => "a whole number",
            _ when type == typeof(DateTimeOffset) && !DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, out _)
                => "a time such as 2030-01-31T12:00:00Z",
            _ => null,
        };
    }
}
