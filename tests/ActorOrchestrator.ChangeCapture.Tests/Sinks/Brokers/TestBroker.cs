using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;

/// <summary>Brokers on loopback, for what librdkafka's mock does not do: limits, ACLs, epochs, fences and the
/// creation of topics. Like Kafka, it takes one request of a connection at a time, also one whose sender has left.
/// </summary>
internal sealed class TestBroker : IAsyncDisposable
{
    private readonly TcpListener[] _listeners;
    private readonly CancellationTokenSource _closing = new();
    private readonly Lock _gate = new();
    private readonly BrokerState _state = new();
    private readonly Task _serving;

    /// <param name="brokers">The partitions of each topic take turns among them.</param>
    public TestBroker(int brokers = 1)
    {
        _listeners = [.. Enumerable.Range(0, brokers).Select(_ => new TcpListener(IPAddress.Loopback, 0))];
        Array.ForEach(_listeners, listener => listener.Start());
        Port = AdvertisedPort = PortOf(_listeners[0]);
        _serving = Task.WhenAll(Enumerable.Range(0, brokers).Select(AcceptAsync));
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

    /// <summary>The time that every request takes.</summary>
    public TimeSpan Latency { get; init; }

    /// <summary>Gives the throttle time for a broker's index and the size of a Produce. The broker answers at once, and
    /// then does not read that connection for so long.</summary>
    public Func<int, int, TimeSpan> Throttle { get; set; } = (_, _) => TimeSpan.Zero;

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
        Array.ForEach(_listeners, listener => listener.Dispose());
        _closing.Dispose();
    }

    private static int PortOf(TcpListener listener) => ((IPEndPoint)listener.LocalEndpoint).Port;

    private async Task AcceptAsync(int broker)
    {
        List<Task> connections = [];
        try
        {
            while (true)
            {
                connections.Add(ServeAsync(
                    broker, await _listeners[broker].AcceptTcpClientAsync(_closing.Token).ConfigureAwait(false)));
            }
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(connections).ConfigureAwait(false);
        }
    }

    private async Task ServeAsync(int broker, TcpClient client)
    {
        using TcpClient closed = client;
        client.NoDelay = true;
        NetworkStream stream = client.GetStream();
        int[] others = [.. _listeners.Skip(1).Select(PortOf)];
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

                await Task.Delay(Latency, _closing.Token).ConfigureAwait(false);
                ErrorCode? refusal = key is BrokerApi.ProduceKey
                    ? await Before(request.Length).WaitAsync(_closing.Token).ConfigureAwait(false)
                    : null;
                TimeSpan pause = key is BrokerApi.ProduceKey ? Throttle(broker, request.Length) : TimeSpan.Zero;
                WireWriter answer = With(state =>
                    new BrokerApi(state, [AdvertisedPort, .. others], asked, new WireWriter().Int32(number))
                        .Answer(key, refusal, pause));
                await stream.WriteAsync(answer.Frame(), _closing.Token).ConfigureAwait(false);
                await Task.Delay(pause, _closing.Token).ConfigureAwait(false);
            }
        }
        catch (Exception over) when (over is IOException or OperationCanceledException)
        {
            // The client has left, or the test is over.
        }
    }
}
