using System.Buffers;
using System.IO.Pipelines;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>A request about the whole cluster.</summary>
internal sealed record ClusterCall(DashboardHost Host, ClusterObserver Observer, HttpContext Http)
{
    /// <summary>Fires when the caller has left.</summary>
    public CancellationToken Aborted() => Http.RequestAborted;

    /// <summary>A request can come before the orchestrator has started; it then waits.</summary>
    public Task<Subject> SubjectAsync() => Host.Subject.WaitAsync(Aborted());

    public Task<Look> LookAsync() => Observer.LookAsync(Aborted());

    /// <exception cref="ApiException">It is larger than 1 MiB.</exception>
    public async Task<byte[]> BodyAsync()
    {
        PipeReader body = Http.Request.BodyReader;
        ReadResult read = await body.ReadAtLeastAsync(Limits.ValuePutBytes + 1, Aborted());
        byte[]? value = read.Buffer.Length > Limits.ValuePutBytes ? null : read.Buffer.ToArray();
        body.AdvanceTo(read.Buffer.End);
        return value ?? throw new ApiException(
            "AO-API-9504", "The value is larger than 1 MiB.", StatusCodes.Status413PayloadTooLarge);
    }

    /// <summary>Finds something by a name from a path.</summary>
    /// <exception cref="ApiException">There is none.</exception>
    public static T Find<T>(IEnumerable<T> all, Func<T, string> nameOf, string segment, string kind)
        where T : class =>
        all.FirstOrDefault(one => nameOf(one).Equals(DashboardApi.Name(segment), StringComparison.Ordinal))
        ?? all.FirstOrDefault(one => nameOf(one).Equals(segment, StringComparison.Ordinal))
        ?? throw ApiException.Missing(kind, DashboardApi.Name(segment));
}
