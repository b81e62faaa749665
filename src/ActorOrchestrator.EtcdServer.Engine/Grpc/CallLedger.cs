using System.Text;
using ActorOrchestrator.EtcdServer.Metrics;
using Google.Protobuf;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>Counts calls, and logs those that were slow or that the server failed at.</summary>
internal sealed partial class CallLedger(ServerMetrics metrics, ILogger log)
{
    private const int KeyBytesLogged = 128;

    // An overloaded server has thousands of slow calls a second, and must not be slowed down by their lines.
    private static readonly TimeSpan SlowLineInterval = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private long? _slowLogged;
    private long _slowOmitted;

    /// <summary>etcd's default for <see cref="SlowCall"/>.</summary>
    public static TimeSpan DefaultSlowCall => TimeSpan.FromMilliseconds(300);

    /// <summary>Unary calls that take longer are logged.</summary>
    public TimeSpan SlowCall { get; init; } = DefaultSlowCall;

    /// <summary>Where streams count their messages.</summary>
    public GrpcFigures Figures => metrics.Grpc;

    /// <summary>A call has begun.</summary>
    public void Began(ServedMethod method) => metrics.Grpc.Started(method);

    /// <summary>A call has ended.</summary>
    /// <param name="method">Which.</param>
    /// <param name="status">How.</param>
    /// <param name="life">Knows when it began.</param>
    /// <param name="request">Names its key in the log, if it was slow.</param>
    public void Ended(ServedMethod method, GrpcStatusCode status, CallLife life, IMessage? request = null)
    {
        metrics.Grpc.Handled(method, status);
        if (!method.IsUnary)
        {
            return;
        }

        TimeSpan took = life.Elapsed;
        metrics.Grpc.HandlingOf(method).Add(took);
        if (took > SlowCall && method.Method != EtcdMethods.Lock && method.Method != EtcdMethods.Campaign
            && TakeSlowLine(life.Time) is { } omitted)
        {
            CallSlow(log, method.Method.Path, (long)took.TotalMilliseconds, status, KeyOf(request), omitted);
        }
    }

    /// <summary>A call has failed.</summary>
    /// <returns>What the client is told.</returns>
    public CallOutcome Failed(ServedMethod method, Exception failure, CallLife life)
    {
        var outcome = CallOutcome.Of(failure, life.Over);
        if (!outcome.IsExpected)
        {
            CallFailed(log, "AO-SRV-7201", method.Method.Path, failure);
        }

        Ended(method, outcome.Status, life);
        return outcome;
    }

    // Never a value, and nothing that could end the line.
    private static string KeyOf(IMessage? request)
    {
        ReadOnlySpan<byte> key = (request switch
        {
            RangeRequest range => range.Key,
            PutRequest put => put.Key,
            DeleteRangeRequest delete => delete.Key,
            TxnRequest { Compare: [var first, ..] } => first.Key,
            _ => ByteString.Empty,
        }).Span;
        var text = new StringBuilder();
        foreach (byte one in key[..Math.Min(key.Length, KeyBytesLogged)])
        {
            text.Append(one is >= (byte)' ' and <= (byte)'~' and not (byte)'"' ? $"{(char)one}" : $"\\x{one:x2}");
        }

        return text.ToString();
    }

    /// <returns>How many slow calls got no line since the last one; null if this one gets none either.</returns>
    private long? TakeSlowLine(TimeProvider time)
    {
        lock (_gate)
        {
            if (_slowLogged is { } last && time.GetElapsedTime(last) < SlowLineInterval)
            {
                _slowOmitted++;
                return null;
            }

            long omitted = _slowOmitted;
            (_slowLogged, _slowOmitted) = (time.GetTimestamp(), 0);
            return omitted;
        }
    }

    [LoggerMessage(
        7051, LogLevel.Warning,
        "A request took too long: {Method}, {Milliseconds} ms, status {Status}, key \"{Key}\". "
        + "Slow requests without a line since the last one: {Omitted}.")]
    private static partial void CallSlow(
        ILogger log, string method, long milliseconds, GrpcStatusCode status, string key, long omitted);

    [LoggerMessage(7201, LogLevel.Error, "{Code} A call of {Method} failed in the server.")]
    private static partial void CallFailed(ILogger log, string code, string method, Exception failure);
}
