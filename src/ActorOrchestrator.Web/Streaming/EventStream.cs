using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Dashboard.Streaming;

/// <summary>The events of a log: as a list, or as server-sent events for a caller that accepts them.</summary>
/// <param name="log">Whose.</param>
/// <param name="after">The last one that was seen; the header Last-Event-ID goes first.</param>
/// <param name="pulse">Called whenever the stream wakes up. It then also gets an event <c>look</c>, which has no id and
/// is not replayed. Null for a stream without those.</param>
internal sealed class EventStream(EventLog log, long after, Action? pulse = null) : IResult
{
    public const string MediaType = "text/event-stream";

    /// <inheritdoc/>
    public async Task ExecuteAsync(HttpContext httpContext)
    {
        HttpRequest request = httpContext.Request;
        if (!request.Headers.Accept.ToString().Contains(MediaType, StringComparison.OrdinalIgnoreCase))
        {
            await Api.Answers.Of(log.After(after).Events).ExecuteAsync(httpContext);
            return;
        }

        long last = long.TryParse(
            request.Headers["Last-Event-ID"], NumberStyles.None, CultureInfo.InvariantCulture, out long seen)
            ? seen
            : after;
        IServiceProvider services = httpContext.RequestServices;
        using var end = CancellationTokenSource.CreateLinkedTokenSource(
            httpContext.RequestAborted, services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping);
        try
        {
            await (log.OpenStream()
                ? WriteAsync(httpContext, last, DashboardDefaults.ClockOf(services), end.Token)
                : Api.Answers.Problem("AO-API-9508", status: StatusCodes.Status429TooManyRequests)
                    .ExecuteAsync(httpContext));
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
            // The reader has left, or the host stops.
        }
        finally
        {
            log.CloseStream();
        }
    }

    private async Task WriteAsync(HttpContext http, long last, TimeProvider time, CancellationToken end)
    {
        HttpResponse response = http.Response;
        response.ContentType = MediaType;
        response.Headers["X-Accel-Buffering"] = "no"; // nginx holds answers back unless it is told.
        http.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();

        // Checked before every write. A caller that connects again is then asked to sign in.
        while (await Api.Callers.Of(http).StillKnowsAsync(http, time.GetUtcNow()))
        {
            (ImmutableArray<NodeEvent> events, Task more) = log.After(last);
            if (last > 0 && events is [{ Id: var first }, ..] && first != last + 1)
            {
                await response.WriteAsync("event: reload\ndata:\n\n", end); // Some are gone: read everything again.
            }

            foreach (NodeEvent told in events)
            {
                string json = JsonSerializer.Serialize(told, ApiJson.Default.NodeEvent);
                await response.WriteAsync($"id: {told.Id}\nevent: {told.Kind}\ndata: {json}\n\n", end);
                last = told.Id;
            }

            if (pulse is not null)
            {
                pulse();
                await response.WriteAsync("event: look\ndata:\n\n", end);
            }

            await response.Body.FlushAsync(end);
            try
            {
                await more.WaitAsync(Limits.StreamSilence, time, end);
            }
            catch (TimeoutException)
            {
                await response.WriteAsync(":\n\n", end);
            }
        }
    }
}
