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
    public static string? Meaning(string name, IEnumerable<IWebModule> modules) => name switch
    {
        "after" => "Only events or entities after this id. The header Last-Event-ID does the same for a stream.",
        "asOf" => "From the preview. Dead letters that have arrived since then are left alone.",
        "code" => "Such as AO-API-9501.",
        "dueAt" => "The due time of the failed run to retry. The default is the run that failed last.",
        "dryRun" => "If true, reports what would happen without changing anything.",
        "endpoint" => "An endpoint listed by GET /store.",
        "entries" => "Only entries in this state, which offset and limit then page.",
        "entry" => "The key of one entry, from GET /jobs/inbox; all dead letters of the job by default.",
        "expect" => "Only if the key still has this mod revision; 0 for a key that must not exist.",
        "feed" => "The name of a changefeed.",
        "from" => "The value of next in the previous response.",
        "id" => "The id of a job or an entity.",
        "inbox" => "Only jobs whose inbox holds such an entry.",
        "key" => @"A key. Write \\ for a backslash, and \xNN for a byte.",
        "kind" => "A kind, as it was named in AddJobs or AddEntities.",
        "limit" => "At most so many. If items have a health, the worst come first. X-Total-Count counts all.",
        "member" => "The name of a member.",
        "offset" => "How many to leave out at the beginning.",
        "order" => "The action to perform.",
        "prefix" => "The key prefix; all visible keys by default.",
        "reactor" => "The name of a reactor.",
        "reason" => "A reason, which is written to the log.",
        "revision" => "The revision to read at; the newest by default.",
        "root" => "The root of the member, if two of that name are shown.",
        "schedule" => "The name of a schedule.",
        "search" => "Only those with this text in their name, state, member or reason; ids must begin with it.",
        "since" => "Only entries after this time.",
        "state" => "Only jobs in this state.",
        "task" => "The name of a task.",
        "to" => "The id of an etcd member.",
        "what" => "The key or group to release, all by default; or the reason of a resignation or eviction.",
        _ => modules.Select(module => module.ParameterDescriptions.GetValueOrDefault(name))
            .FirstOrDefault(description => description is not null),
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
