using System.Buffers;
using ActorOrchestrator.Etcd.Channels.Network;
using ActorOrchestrator.Testing.Model;
using Google.Protobuf;

namespace ActorOrchestrator.Interop.Tests.Agreement;

/// <summary>A real etcd and a follower of the model. Each request goes to both, and both must answer alike.</summary>
internal sealed class EtcdPair(ServerProcess server) : IAsyncDisposable
{
    private readonly NetworkTransport _real = new(new EtcdClientOptions());
    private readonly List<(IMessage Request, int Login, string Answer)> _steps = [];
    private readonly List<string?> _tokens = [null, "stranger.1"];

    /// <summary>How many ways there are to call: without a token, with an unknown one, and with each one issued.
    /// </summary>
    public int Logins => _tokens.Count;

    /// <summary>The newest revision that etcd has shown.</summary>
    public long Revision { get; private set; } = 1;

    /// <summary>Whether etcd has switched auth on.</summary>
    public bool IsAuthOn { get; private set; }

    /// <summary>Asks the real etcd, and keeps its answer for <see cref="Compare"/>.</summary>
    /// <returns>The answer as text.</returns>
    public async Task<string> AskAsync(IMessage request, int login = 0)
    {
        var call = new Call(_real, server.Endpoint, request, _tokens[login]);
        await RealTime.Expect(call.Ended, $"the answer to {request}");
        Revision = Math.Max(Revision, (call.Response as IEtcdResponse)?.Header?.Revision ?? 0);
        IsAuthOn = call.Response is AuthEnableResponse || (IsAuthOn && call.Response is not AuthDisableResponse);
        _steps.Add((request, login, call.Answer(_tokens)));
        return _steps[^1].Answer;
    }

    /// <summary>Asks the model everything that etcd was asked, on one thread.</summary>
    public void Compare(int seed)
    {
        var model = new ModelEtcd(new ModelEtcdOptions { Members = 3, Latency = TimeSpan.Zero, HistoryMax = 0 });
        List<string?> tokens = _tokens[..2];
        foreach ((int step, (IMessage request, int login, string expected)) in _steps.Index())
        {
            var call = new Call(model, model.Endpoints[1], request, tokens[login]);
            model.Time.RunUntil(() => call.Ended.IsCompleted);
            string actual = call.Answer(tokens);
            Assert.True(
                string.Equals(expected, actual, StringComparison.Ordinal),
                $"{server.Binary.Path}, seed {seed}, step {step}, login {login}: {request.Descriptor.Name} {request}\n"
                    + $"etcd  {expected}\nmodel {actual}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _real.DisposeAsync();
        await server.DisposeAsync();
    }

    private sealed class Call : ICallSink
    {
        private readonly TaskCompletionSource<CallEnd> _end = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly EtcdMethod _method;

        public Call(IEtcdTransport transport, EtcdEndpoint endpoint, IMessage request, string? token)
        {
            _method = EtcdMethods.All.Single(
                method => !method.ResponseStreams && method.RequestReader == request.Descriptor.Parser);
            var head = new CallHead(
                _method, token, RequireLeader: false, Timeout.InfiniteTimeSpan, CallLane.Calls, ReadsSlowly: false,
                int.MaxValue);
            transport.Open(endpoint, head, this).Send(request, last: true);
        }

        public Task<CallEnd> Ended => _end.Task;

        public IMessage? Response { get; private set; }

        public void OnMessage(ReadOnlySequence<byte> message) => Response = _method.ResponseReader.ParseFrom(message);

        public void OnEnd(in CallEnd end) => _end.SetResult(end);

        /// <summary>The answer without ids and terms. A token is added to the list instead of being shown.</summary>
        public string Answer(List<string?> tokens)
        {
            switch (Response)
            {
                case AuthenticateResponse login:
                    tokens.Add(login.Token);
                    return "a token";
                case IEtcdResponse { Header: { } header }:
                    (header.ClusterId, header.MemberId, header.RaftTerm) = (0, 0, 0);
                    return Response.ToString()!;
                default:
                    CallEnd end = Ended.GetAwaiter().GetResult();
                    return $"{end.Status} {end.Text}";
            }
        }
    }
}
