using System.Net;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>Ends a stream that the handler wants to open a second time.</summary>
/// <remarks>If a server refuses a request unprocessed, as a proxy does when it closes a connection gracefully, the
/// handler sends the request again. The messages of a stream are gone by then, so a watch would stay open and never be
/// created.</remarks>
internal sealed class SendOnceHandler(HttpMessageHandler inner) : DelegatingHandler(inner)
{
    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        request.Content = new Once(request.Content!);
        return base.SendAsync(request, cancellationToken);
    }

    private sealed class Once : HttpContent
    {
        private readonly HttpContent _content;
        private bool _isUsed;

        public Once(HttpContent content)
        {
            _content = content;
            Headers.ContentType = content.Headers.ContentType;
        }

        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
            Interlocked.Exchange(ref _isUsed, true)
                ? Task.FromException(new IOException("the server refused the stream"))
                : _content.CopyToAsync(stream, context);

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }
}
