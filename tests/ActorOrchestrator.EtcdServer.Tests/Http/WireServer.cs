using System.Net;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.Testing;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Tests.Http;

/// <summary>A listener on a free port, with services that are a test's.</summary>
internal sealed class WireServer : IAsyncDisposable
{
    private WireServer(EtcdListener listener, FakeState state, RecordingLog log)
    {
        Listener = listener;
        State = state;
        Log = log;
        Http = new HttpClient { BaseAddress = new Uri(Url) };
    }

    /// <summary>The machine's clock, for what waits on sockets.</summary>
    public static TimeProvider Clock { get; } = new EtcdClientOptions().Time;

    public EtcdListener Listener { get; }

    public FakeState State { get; }

    public RecordingLog Log { get; }

    public string Url => Listener.Endpoints[0].ToString();

    /// <summary>Speaks HTTP/1.1, if nothing else is asked for.</summary>
    public HttpClient Http { get; }

    public static async Task<WireServer> StartAsync(
        FakeServices services, Func<ListenerOptions, ListenerOptions>? configure = null, FakeState? state = null)
    {
        var options = new ListenerOptions { Addresses = [new EtcdEndpoint("127.0.0.1", 0, Tls: false)], Time = Clock };
        state ??= new FakeState();
        var log = new RecordingLog();
        EtcdListener listener = await EtcdListener.StartAsync(
            configure?.Invoke(options) ?? options, services, state, log);
        return new WireServer(listener, state, log);
    }

    /// <summary>The real client.</summary>
    public EtcdClient Connect() => TestClient.Connect(Url);

    /// <summary>Makes a call of gRPC by hand.</summary>
    /// <param name="path">With its slash.</param>
    /// <param name="frames">Frames, or what is to be taken for them.</param>
    /// <param name="headers">Besides the content type, or instead of it.</param>
    public async Task<GrpcAnswer> CallAsync(
        string path, byte[] frames, params (string Name, string Value)[] headers)
    {
        using var body = new ByteArrayContent(frames);
        using var request = new HttpRequestMessage(HttpMethod.Post, path)
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = body,
        };
        string type = headers.FirstOrDefault(header => header.Name is GrpcHeaders.ContentType).Value;
        body.Headers.TryAddWithoutValidation(GrpcHeaders.ContentType, type ?? GrpcHeaders.ContentTypeGrpc);
        foreach ((string name, string value) in headers.Where(header => header.Name is not GrpcHeaders.ContentType))
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        using HttpResponseMessage response = await Http.SendAsync(request);
        byte[] answer = await response.Content.ReadAsByteArrayAsync();
        return GrpcAnswer.Of(response, answer);
    }

    /// <summary>Frames messages.</summary>
    public static byte[] Frames(params IMessage[] messages)
    {
        var bytes = new System.Buffers.ArrayBufferWriter<byte>();
        foreach (IMessage message in messages)
        {
            GrpcFrameWriter.Write(bytes, message);
        }

        return bytes.WrittenSpan.ToArray();
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await Listener.DisposeAsync();
    }
}

/// <summary>What came back from a call by hand.</summary>
/// <param name="Http">The status of HTTP.</param>
/// <param name="Status">Of <c>grpc-status</c>, wherever it stood; null if there was none.</param>
/// <param name="Message">The bytes of <c>grpc-message</c> as they came.</param>
/// <param name="InHead">Whether the status stood in the headers.</param>
/// <param name="Body">Frames.</param>
/// <param name="AcceptEncoding">What the server could have read.</param>
internal sealed record GrpcAnswer(
    HttpStatusCode Http, string? Status, string? Message, bool InHead, byte[] Body, string? AcceptEncoding)
{
    public static GrpcAnswer Of(HttpResponseMessage response, byte[] body)
    {
        bool inHead = response.Headers.Contains(GrpcHeaders.Status);
        var from = inHead ? response.Headers : response.TrailingHeaders;
        return new GrpcAnswer(
            response.StatusCode,
            ValueOf(from, GrpcHeaders.Status),
            ValueOf(from, GrpcHeaders.Message),
            inHead,
            body,
            ValueOf(response.Headers, GrpcHeaders.AcceptEncoding));
    }

    private static string? ValueOf(System.Net.Http.Headers.HttpResponseHeaders headers, string name) =>
        headers.TryGetValues(name, out IEnumerable<string>? values) ? string.Join(',', values) : null;
}
