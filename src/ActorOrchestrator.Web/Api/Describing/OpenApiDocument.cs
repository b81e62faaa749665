using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.Dashboard.Streaming;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api.Describing;

/// <summary>Describes the API in OpenAPI 3.1, from its routes and its own JSON contracts (decision 0020).</summary>
internal static class OpenApiDocument
{
    private const string Route = "/openapi/v1.json";

    /// <param name="all">Where the document is added.</param>
    /// <param name="api">What it describes.</param>
    /// <param name="modules">Those that have added routes to it.</param>
    public static void Map(RouteGroupBuilder all, IEndpointRouteBuilder api, ImmutableArray<IWebModule> modules)
    {
        var document = new Lazy<string>(() =>
            Of(api.DataSources.SelectMany(source => source.Endpoints).OfType<RouteEndpoint>(), modules)
                .ToJsonString(new JsonSerializerOptions { WriteIndented = true }));
        all.MapGet(Route, () => Results.Text(document.Value, "application/json; charset=utf-8"))
            .WithMetadata(new PageRoutes.HasNoData());
    }

    private static JsonObject Of(IEnumerable<RouteEndpoint> routes, ImmutableArray<IWebModule> modules)
    {
        var schemas = new Schemas(modules);
        var paths = new JsonObject();
        foreach (RouteEndpoint route in routes)
        {
            string path = DashboardApi.Root + route.RoutePattern.RawText?.TrimEnd('/');
            string method = route.Metadata.GetRequiredMetadata<IHttpMethodMetadata>().HttpMethods[0].ToLowerInvariant();
            (paths[path] ??= new JsonObject())[method] = Operation(route, method, schemas);
        }

        return new JsonObject
        {
            ["openapi"] = "3.1.0",
            ["info"] = new JsonObject
            {
                ["title"] = "ActorOrchestrator",
                ["version"] = "1",
                ["description"] = "Durations are in seconds, and times in UTC.",
            },
            ["servers"] = new JsonArray(new JsonObject { ["url"] = ".." }),
            ["paths"] = paths,
            ["components"] = new JsonObject { ["schemas"] = schemas.Components },
        };
    }

    private static JsonObject Operation(RouteEndpoint route, string method, Schemas schemas)
    {
        MethodInfo handler = route.Metadata.GetRequiredMetadata<MethodInfo>();
        Type answer = handler.ReturnType.IsAssignableTo(typeof(Task))
            ? handler.ReturnType.GenericTypeArguments[0]
            : handler.ReturnType;
        JsonObject content = Content(
            "application/json", schemas.Of(answer == typeof(EventStream) ? typeof(ImmutableArray<NodeEvent>) : answer));
        if (answer == typeof(EventStream))
        {
            content[EventStream.MediaType] = new JsonObject { ["schema"] = schemas.Of(typeof(string)) };
        }

        IEnumerable<string> words =
            (route.RoutePattern.RawText ?? "").Split(['/', '{', '}', '-']).Where(word => word is not "");
        var operation = new JsonObject
        {
            ["operationId"] = method + string.Concat(words.Select(word => char.ToUpperInvariant(word[0]) + word[1..])),
            ["tags"] = new JsonArray(route.Metadata.GetRequiredMetadata<ITagsMetadata>().Tags[0]),
            ["summary"] = route.Metadata.GetRequiredMetadata<IEndpointSummaryMetadata>().Summary,
            ["parameters"] = new JsonArray([.. ParametersOf(route, schemas)]),
            ["responses"] = new JsonObject
            {
                ["200"] = new JsonObject { ["description"] = "The answer.", ["content"] = content },
                ["default"] = new JsonObject
                {
                    ["description"] = "What is wrong, why, and what to do.",
                    ["content"] = Content(Answers.ProblemType, schemas.Of(typeof(NodeProblem))),
                },
            },
        };
        if (route.Metadata.GetMetadata<TakesBytes>() is not null)
        {
            operation["requestBody"] = new JsonObject { ["content"] = Content("application/octet-stream", []) };
        }

        return operation;
    }

    private static IEnumerable<JsonNode> ParametersOf(RouteEndpoint route, Schemas schemas) =>
        from parameter in Parameters.Of(route)
        select new JsonObject
        {
            ["name"] = parameter.Name,
            ["in"] = parameter.IsInQuery ? "query" : "path",
            ["required"] = parameter.IsRequired,
            ["description"] = Parameters.Meaning(parameter.Name, schemas.Modules),
            ["schema"] = schemas.Of(parameter.Type),
        };

    private static JsonObject Content(string type, JsonObject schema) =>
        new() { [type] = new JsonObject { ["schema"] = schema } };

    /// <summary>Marks a route that reads the body of the request.</summary>
    internal sealed record TakesBytes;
}
