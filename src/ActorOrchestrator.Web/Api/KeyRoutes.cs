using ActorOrchestrator.Dashboard.Api.Describing;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using Google.Protobuf;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The keys, with their history.</summary>
internal static class KeyRoutes
{
    public static void Map(RouteGroupBuilder keys)
    {
        keys.MapGet("", async ([AsParameters] ClusterCall call, string? prefix, string? from) =>
            await (await StoreAsync(call))
                .ListAsync(KeyText.Parse(prefix ?? ""), KeyText.Parse(from ?? ""), call.Aborted()))
            .WithSummary("The keys and folders directly below a prefix, 200 at a time.");
        keys.MapGet("/value", async ([AsParameters] ClusterCall call, string key, long? revision) =>
            await (await StoreAsync(call)).HistoryAsync(KeyText.Parse(key), revision ?? 0, call.Aborted()))
            .WithSummary("The current and previous values of a key, 20 at a time.");
        keys.MapPut("/value", async ([AsParameters] ClusterCall call, string key, long? expect, bool? dryRun) =>
            await (await StoreAsync(call)).ChangeAsync(
                KeyText.Parse(key), UnsafeByteOperations.UnsafeWrap(await call.BodyAsync()), expect, dryRun is true,
                call.Aborted()))
            .WithSummary("Puts the body of the request, up to 1 MiB, as the value. The key keeps its lease.")
            .WithMetadata(new OpenApiDocument.TakesBytes());
        keys.MapDelete("/value", async ([AsParameters] ClusterCall call, string key, long? expect, bool? dryRun) =>
            await (await StoreAsync(call))
                .ChangeAsync(KeyText.Parse(key), null, expect, dryRun is true, call.Aborted()))
            .WithSummary("Deletes one key.");
    }

    private static async Task<KeyStore> StoreAsync(ClusterCall call) =>
        new(await call.SubjectAsync(), call.Host.Ranges);
}
