using System.IO.Pipelines;
using System.Net;
using System.Text;
using ActorOrchestrator.EtcdServer.Grpc;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>A request over HTTP and its answer.</summary>
/// <remarks><para>It is used again for the next request of the same place, one after the other.</para></remarks>
/// <param name="time">For deadlines.</param>
/// <param name="stopping">Cancelled when the server stops.</param>
internal sealed class Exchange(TimeProvider time, CancellationToken stopping) : ICallAbort
{
    private const string PlainText = "text/plain; charset=utf-8";
    private const int RefusedStream = 0x7;

    private IFeatureCollection _features = null!;
    private IHttpRequestLifetimeFeature? _lifetime;
    private CallLife? _life;

    /// <summary>The request without its body.</summary>
    public IHttpRequestFeature Request { get; private set; } = null!;

    /// <summary>The head of the answer.</summary>
    public IHttpResponseFeature Response { get; private set; } = null!;

    /// <summary>The body of the request.</summary>
    public PipeReader Input => _features.Get<IRequestBodyPipeFeature>()!.Reader;

    /// <summary>The body of the answer.</summary>
    public PipeWriter Output => _features.Get<IHttpResponseBodyFeature>()!.Writer;

    /// <summary>What follows the body of the answer.</summary>
    public IHeaderDictionary Trailers => _features.Get<IHttpResponseTrailersFeature>()!.Trailers;

    /// <summary>The common name of the client's certificate; null if it has none.</summary>
    public string? CertifiedName => _features.Get<CertifiedClient>()?.CommonName;

    /// <summary>Where its connection came in.</summary>
    public Entrance Entrance => _features.Get<Entrance>()!;

    /// <summary>Where the client is; null if that is not known.</summary>
    public IPEndPoint? Client => _features.Get<IHttpConnectionFeature>() is { RemoteIpAddress: { } address } connection
        ? new IPEndPoint(address, connection.RemotePort)
        : null;

    /// <inheritdoc/>
    CancellationToken ICallAbort.Aborted => _lifetime?.RequestAborted ?? CancellationToken.None;

    /// <summary>A request has come.</summary>
    public void Begin(IFeatureCollection features)
    {
        _features = features;
        Request = features.Get<IHttpRequestFeature>()!;
        Response = features.Get<IHttpResponseFeature>()!;
    }

    /// <summary>Watches over the end of the call that the request is, until <see cref="EndLife"/>.</summary>
    /// <param name="timeout">How long the client waits, or <see cref="Timeout.InfiniteTimeSpan"/>.</param>
    public CallLife BeginLife(TimeSpan timeout)
    {
        _life ??= new CallLife(time, stopping);
        _lifetime = _features.Get<IHttpRequestLifetimeFeature>();
        _life.Begin(this, timeout);
        return _life;
    }

    /// <summary>The call was answered.</summary>
    public void EndLife()
    {
        if (_life?.TryEnd() is false)
        {
            _life = null;
        }
    }

    /// <summary>Lets the client be silent for as long as it likes.</summary>
    public void AllowSilence()
    {
        if (_features.Get<IHttpMinRequestBodyDataRateFeature>() is { } rate)
        {
            rate.MinDataRate = null;
        }
    }

    /// <summary>Tells a client of HTTP/2 that nothing of its request was done, so that it may send it again.</summary>
    public void RefuseUnread() => _features.Get<IHttpResetFeature>()!.Reset(RefusedStream);

    /// <summary>Answers with a text.</summary>
    public Task AnswerAsync(int status, string text, string contentType = PlainText)
    {
        Response.StatusCode = status;
        Response.Headers.ContentLength = Encoding.UTF8.GetByteCount(text);
        if (text.Length > 0)
        {
            Response.Headers.ContentType = contentType;
            Response.Headers.XContentTypeOptions = "nosniff";
            _ = Encoding.UTF8.GetBytes(text, Output);
        }

        return Task.CompletedTask;
    }

    /// <summary>Says that the path takes only another method.</summary>
    public Task RefuseMethodAsync(string allowed)
    {
        Response.Headers.Allow = allowed;
        return AnswerAsync(StatusCodes.Status405MethodNotAllowed, "Method Not Allowed\n");
    }
}
