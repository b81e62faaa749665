using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;

/// <summary>One broker on loopback, for what librdkafka's mock does not do: limits, ACLs, epochs, fences and the
/// creation of topics. Like Kafka, it takes one request of a connection at a time, also one whose sender has left.
/// </summary>
internal sealed class TestBroker : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _closing = new();
    private readonly Lock _gate = new();
    private readonly BrokerState _state = new();
    private readonly Task _serving;

    public TestBroker()
    {
        _listener.Start();
        Port = AdvertisedPort = ((IPEndPoint)_listener.LocalEndpoint).Port;
        _serving = AcceptAsync();
    }

    public int Port { get; }

    public int AdvertisedPort { get; set; }

    public string Address => $"127.0.0.1:{Port}";

    /// <summary>Whether it closes a connection at the first request after the versions, as a SASL listener does.
    /// </summary>
    public bool WantsLogin { get; set; }

    /// <summary>Runs with the size of each Produce before it is appended. It may wait, and gives an error or null.
    /// </summary>
    public Func<int, Task<ErrorCode?>> Before { get; set; } = _ => Task.FromResult<ErrorCode?>(null);

    /// <summary>What a consumer of committed records gets.</summary>
    public BrokerRecord[] Records => With(state => state.Records.Where(one => one.IsCommitted).ToArray());

    public T With<T>(Func<BrokerState, T> use)
    {
        lock (_gate)
        {
            return use(_state);
        }
    }

    /// <summary>Leaves the next Produce unread until it is released, as under a quota.</summary>
    public (Task Held, Func<Task> ReleaseAsync) HoldNext()
    {
        TaskCompletionSource held = new(TaskCreationOptions.RunContinuationsAsynchronously), released = new();
        Before = async _ =>
        {
            await (held.TrySetResult() ? released.Task : Task.CompletedTask).ConfigureAwait(false);
            return null;
        };

        // On a thread without a context, the request is appended or refused before SetResult returns.
        return (held.Task, () => Task.Run(released.SetResult));
    }

    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        await _serving;
        _listener.Dispose();
        _closing.Dispose();
    }

    private async Task AcceptAsync()
    {
        List<Task> connections = [];
        try
        {
            while (true)
            {
                connections.Add(ServeAsync(await _listener.AcceptTcpClientAsync(_closing.Token).ConfigureAwait(false)));
            }
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(connections).ConfigureAwait(false);
        }
    }

    private async Task ServeAsync(TcpClient client)
    {
        using TcpClient closed = client;
        client.NoDelay = true;
        NetworkStream stream = client.GetStream();
        try
        {
            for (byte[] head = new byte[4]; ;)
            {
                await stream.ReadExactlyAsync(head, _closing.Token).ConfigureAwait(false);
                byte[] request = new byte[BinaryPrimitives.ReadInt32BigEndian(head)];
                await stream.ReadExactlyAsync(request, _closing.Token).ConfigureAwait(false);
                var asked = new WireReader(request);
                (int key, _, int number, _) = (asked.Int16(), asked.Int16(), asked.Int32(), asked.Text());
                if (WantsLogin && key is not BrokerApi.VersionsKey)
                {
                    return;
                }

                ErrorCode? refusal = key is BrokerApi.ProduceKey
                    ? await Before(request.Length).WaitAsync(_closing.Token).ConfigureAwait(false)
                    : null;
                WireWriter answer = With(state =>
                    new BrokerApi(state, AdvertisedPort, asked, new WireWriter().Int32(number)).Answer(key, refusal));
                await stream.WriteAsync(answer.Frame(), _closing.Token).ConfigureAwait(false);
            }
        }
        catch (Exception over) when (over is IOException or OperationCanceledException)
        {
            // The client has left, or the test is over.
        }
    }
}
