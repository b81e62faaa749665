using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Sinks;

/// <summary>Posts arrays of changes. A batch that is repeated continues with the request that has failed.</summary>
internal sealed class HookSink(SinkContext context, HookSpec hook) : IBuiltInSink
{
    // The request is not made smaller here: the receiver may have taken it, and knows it only by its id.
    private const string IfSlow = " If it is only slow, lower sink.max-changes, or raise sink.timeout-seconds.";

    private readonly MessageWriter _messages = MessageWriter.For(context.Spec);
    private readonly HttpClient _http = new(new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
        UseCookies = false,
        ConnectTimeout = Limits.Connect,
        PooledConnectionLifetime = Limits.RetryLast,
    })
    {
        Timeout = Timeout.InfiniteTimeSpan,
    };

    private (ReadOnlyMemory<Change> Batch, Queue<HookRequest>[] Lanes) _open = (default, []);

    public int LeastChanges => Math.Min(hook.ChangesMax * hook.Connections, Limits.BatchChanges);

    /// <summary>The same changes in another format are no repeat.</summary>
    private (string, long) Identity => ($"{context.Identity.Feed} {context.Spec.Format}", context.Identity.Request);

    /// <summary>The rest of a URL may hold a token.</summary>
    private string Name => hook.Url.Authority;

    public async ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
    {
        if (!batch.Equals(_open.Batch))
        {
            _open = (batch, HookRequests.Of(batch.Span, hook, _messages, context.Time.GetUtcNow(), Identity));
        }

        await Task.WhenAll(_open.Lanes.Select(SendAllAsync)).ConfigureAwait(false);
        _open = (default, []);

        async Task SendAllAsync(Queue<HookRequest> lane)
        {
            for (; lane.Count > 0; context.Answered(lane.Dequeue().Changes))
            {
                await GuardedAsync(limit => SendAsync(lane.Peek(), limit), hook.Timeout, IfSlow, cancel)
                    .ConfigureAwait(false);
            }
        }
    }

    public async Task<ImmutableArray<Finding>> CheckAsync(
        ImmutableArray<QualifiedName> tables, CancellationToken cancel)
    {
        await GuardedAsync(ConnectAsync, Limits.Connect, "", cancel).ConfigureAwait(false);
        return [];

        async Task ConnectAsync(CancellationToken limit)
        {
            IWebProxy proxy = HttpClient.DefaultProxy;
            Uri first = (proxy.IsBypassed(hook.Url) ? null : proxy.GetProxy(hook.Url)) ?? hook.Url;
            using var client = new TcpClient();
            await client.ConnectAsync(first.IdnHost, first.Port, limit).ConfigureAwait(false);
        }
    }

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return ValueTask.CompletedTask;
    }

    private static async Task<string> StartOfAsync(HttpResponseMessage answer, CancellationToken cancel)
    {
        using var text = new StreamReader(await answer.Content.ReadAsStreamAsync(cancel).ConfigureAwait(false));
        char[] start = new char[Limits.AnswerChars];
        int length = await text.ReadBlockAsync(start, cancel).ConfigureAwait(false);
        return new string(start, 0, length).ReplaceLineEndings(" ").Trim();
    }

    private async Task GuardedAsync(
        Func<CancellationToken, Task> call, TimeSpan time, string advice, CancellationToken cancel)
    {
        using var timeout = new CancellationTokenSource(time, context.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        try
        {
            await call(either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException late) when (!cancel.IsCancellationRequested)
        {
            throw new SinkException($"{Name} has not answered in time.{advice}", innerException: late);
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or SocketException)
        {
            throw new SinkException(
                $"{Name} does not answer: {failure.GetBaseException().Message.TrimEnd('.')}.", innerException: failure);
        }
    }

    private async Task SendAsync(HookRequest request, CancellationToken cancel)
    {
        long seconds = context.Time.GetUtcNow().ToUnixTimeSeconds();
        using var post =
            new HttpRequestMessage(HttpMethod.Post, hook.Url) { Content = new ByteArrayContent(request.Body) };
        post.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        post.Headers.Add("webhook-id", request.Id);
        post.Headers.Add("webhook-timestamp", seconds.ToString(CultureInfo.InvariantCulture));
        if (!hook.Secrets.IsEmpty)
        {
            post.Headers.Add("webhook-signature", string.Join(
                ' ', hook.Secrets.Select(secret => HookRequests.Signature(secret, request.Id, seconds, request.Body))));
        }

        foreach ((string name, string value) in hook.Headers)
        {
            post.Headers.TryAddWithoutValidation(name, value);
        }

        context.RequireSession();
        using HttpResponseMessage answer =
            await _http.SendAsync(post, HttpCompletionOption.ResponseHeadersRead, cancel).ConfigureAwait(false);
        if (!answer.IsSuccessStatusCode)
        {
            throw Refusal(request, answer, await StartOfAsync(answer, cancel).ConfigureAwait(false));
        }
    }

    private SinkException Refusal(HookRequest request, HttpResponseMessage answer, string text)
    {
        int status = (int)answer.StatusCode;
        RetryConditionHeaderValue? after = answer.Headers.RetryAfter;
        bool isFinal = status is not (408 or 425 or 429 or >= 500);
        return new SinkException(
            $"{Name} answers {status}{(text is "" ? "" : $": {text.TrimEnd('.')}")}."
            + (isFinal ? AdviceFor(request, status) : ""),
            isFinal)
        {
            IsTooLarge = status is 413,
            RetryAfter = after?.Delta ?? after?.Date - context.Time.GetUtcNow() ?? TimeSpan.Zero,
        };
    }

    private string AdviceFor(HookRequest request, int status)
    {
        Change first = request.First;
        string row = first.Row is null || first.Table.Key.IsEmpty ? "" : $" {ValueJson.KeyText(first.Row, _ => true)}";
        string had = request.Changes is 1
            ? $" It had {request.Body.Length} bytes, with one change of {first.Table}{row}."
            : $" It had {request.Body.Length} bytes in {request.Changes} changes, the first of {first.Table}{row}.";
        string skip = request.Changes is 1 ? SourceAdvice.Skip(context.Feed, first.Origin) : "";
        return status switch
        {
            < 400 => " Redirects are not followed. Set sink.url to the redirect's target.",
            413 when request.Changes is 1 => $"{had} Raise the receiver's limit, or drop a column.{skip}",
            413 => $"{had} Raise the receiver's limit, or lower sink.max-bytes.",
            400 or 422 when request.Changes > 1 => $"{had} To find the rejected change, set sink.max-changes: 1.",
            _ => had + skip,
        };
    }
}
