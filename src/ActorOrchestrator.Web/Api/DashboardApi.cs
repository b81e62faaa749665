using System.Diagnostics;
using ActorOrchestrator.Dashboard.Api.Describing;
using ActorOrchestrator.Dashboard.Api.Member;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>All routes. A handler returns a value of <see cref="ApiJson"/>, or throws what is wrong.</summary>
internal static class DashboardApi
{
    /// <summary>Below which the API is.</summary>
    public const string Root = "/api/v1";

    /// <summary>Adds them to a group.</summary>
    public static void Map(RouteGroupBuilder all, WebOptions options)
    {
        // The host's own OpenAPI document is not ours, and would describe these routes with its JSON options.
        all.ExcludeFromDescription().AddEndpointFilter(Callers.RefuseStrangersAsync);
        RouteGroupBuilder api = all.MapGroup(Root);
        api.AddEndpointFilter((context, next) => AnswerAsync(context, next, options));
        if (options.Root is null)
        {
            MapMember(api.MapGroup(""));
        }

        if (options.Twin is var (_, path))
        {
            RouteGroupBuilder twin = all.MapGroup(path + Root)
                .WithMetadata(((IEndpointRouteBuilder)all).ServiceProvider.GetRequiredService<OwnMember>().Twin!);
            MapMember(twin.AddEndpointFilter((context, next) => AnswerAsync(context, next, options)));
        }

        if (!options.IsMemberOnly)
        {
            ClusterRoutes.Map(api.MapGroup("").WithTags("Cluster"), options);
            KeyRoutes.Map(api.MapGroup("/keys").WithTags("Keys"));
            JobRoutes.Map(api.MapGroup("/jobs").WithTags("Jobs"));
            InboxRoutes.Map(api.MapGroup("/jobs/inbox").WithTags("Jobs"));
            EntityRoutes.Map(api.MapGroup("/entities").WithTags("Entities"));
            ScheduleRoutes.Map(api.MapGroup("/schedules").WithTags("Schedules"));
            foreach (IWebModule module in options.Modules)
            {
                module.Map(api);
            }

            StoreRoutes.Map(api.MapGroup("/store").WithTags("Store"));
            PageRoutes.Map(all);
        }

        OpenApiDocument.Map(all, api, options.Modules);
    }

    /// <summary>A name from a path. The server leaves an escaped slash as it is.</summary>
    public static string Name(string segment) => segment.Replace("%2F", "/", StringComparison.OrdinalIgnoreCase);

    private static void MapMember(RouteGroupBuilder own)
    {
        own.WithTags("This member").WithMetadata(new OfOwnMember()).AddEndpointFilter(Addressee.RefuseOthersAsync);
        StatusRoutes.Map(own);
        LeaderRoutes.Map(own);
        TreeRoutes.Map(own);
    }

    private static async ValueTask<object?> AnswerAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next, WebOptions options)
    {
        HttpContext http = context.HttpContext;
        http.Response.Headers.CacheControl = "no-store";
        http.Response.Headers.XContentTypeOptions = "nosniff";
        if (HttpMethods.IsGet(http.Request.Method))
        {
            return await CallAsync(context, next, options.Modules);
        }

        bool isForOwnMember = http.GetEndpoint()?.Metadata.GetMetadata<OfOwnMember>() is not null;
        if (await Access.RefuseChangeAsync(http, options, isForOwnMember) is { } refusal)
        {
            return refusal;
        }

        // Each request has an activity of the server, which is not recorded unless the caller traces; then nothing
        // below it is recorded either. A command starts a trace of its own. Reads do not: members are polled.
        Activity.Current = Activity.Current is { Recorded: false } ? null : Activity.Current;
        IResult result = await CallAsync(context, next, options.Modules);
        if (result is not IValueHttpResult { Value: NodeAnswer { IsPreview: true } })
        {
            http.RequestServices.GetService<ClusterObserver>()?.Outdate();
            LogCommand(http, (result as IStatusCodeHttpResult)?.StatusCode ?? StatusCodes.Status200OK);
        }

        return result;
    }

    private static async Task<IResult> CallAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next, ImmutableArray<IWebModule> modules)
    {
        try
        {
            RefuseUnknownParameters(context.HttpContext);

            // Filters run also when a parameter could not be bound; the handler then does not.
            return context.HttpContext.Response.StatusCode is StatusCodes.Status400BadRequest
                ? throw ApiException.Invalid(Parameters.FaultOf(context.HttpContext))
                : await next(context) switch
                {
                    IResult result => result,
                    { } value => Answers.Of(value, modules),
                    null => throw new InvalidOperationException("A route has answered with null."),
                };
        }
        catch (ApiException refused)
        {
            return Answers.Problem(refused.Code, refused.Message, refused.Status, modules);
        }
        catch (JobException refused)
        {
            return Answers.Problem(refused.Code, refused.Reason(), refused.InnerException is EtcdException
                ? StatusCodes.Status503ServiceUnavailable
                : StatusCodes.Status409Conflict);
        }
        catch (EtcdException failed)
        {
            return Answers.Problem(failed.Code, failed.Message, failed switch
            {
                { Class: ErrorClass.Gone } => StatusCodes.Status410Gone,
                { Status: GrpcStatusCode.InvalidArgument or GrpcStatusCode.OutOfRange } =>
                    StatusCodes.Status400BadRequest,
                { Status: GrpcStatusCode.PermissionDenied } => StatusCodes.Status403Forbidden,
                _ => StatusCodes.Status503ServiceUnavailable,
            });
        }
        catch (TimeoutException)
        {
            return Answers.Problem("AO-ORC-0105", status: StatusCodes.Status504GatewayTimeout);
        }
    }

    // A command must not do more than was asked for because dryRun, or what narrows it, is misspelt.
    private static void RefuseUnknownParameters(HttpContext http)
    {
        if (HttpMethods.IsGet(http.Request.Method) || http.GetEndpoint() is not RouteEndpoint route)
        {
            return;
        }

        string[] known = [.. Parameters.Of(route).Where(one => one.IsInQuery).Select(one => one.Name)];
        if (http.Request.Query.Keys.Except(known, StringComparer.OrdinalIgnoreCase).FirstOrDefault() is { } unknown)
        {
            throw ApiException.Invalid($"This command has no parameter {unknown}; it has {string.Join(", ", known)}.");
        }
    }

    private static void LogCommand(HttpContext http, int status)
    {
        var log = new EscapingLogger(
            http.RequestServices.GetRequiredService<ILoggerFactory>().CreateLogger(DashboardDefaults.LogName));
        if (log.IsEnabled(LogLevel.Information))
        {
            string caller = CallerOf(http);
            string path = http.Request.Path + http.Request.QueryString;
            log.CommandAnswered(caller, http.Request.Method, path, status);
        }
    }

    /// <summary>The user's name, or else the address that the request came from.</summary>
    public static string CallerOf(HttpContext http) =>
        http.User.Identity?.Name ?? http.Connection.RemoteIpAddress?.ToString() ?? "A local program";

    /// <summary>Marks the routes of the member in this process.</summary>
    private sealed record OfOwnMember;
}
