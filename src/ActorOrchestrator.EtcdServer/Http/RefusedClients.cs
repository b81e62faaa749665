using System.Net;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Tells the log which clients were turned away, and why: they often learn only that the connection has ended.
/// </summary>
/// <remarks><para>Thread-safe. A client that tries again and again is told once a minute.</para></remarks>
/// <param name="time">For the minutes.</param>
/// <param name="log">Is told.</param>
internal sealed class RefusedClients(TimeProvider time, ILogger log)
{
    private const string Code = "AO-SRV-7205";

    // Enough to see what is wrong, and little beside what else a busy server tells.
    private const int LinesOfPeriod = 20;
    private static readonly TimeSpan Period = TimeSpan.FromMinutes(1);

    // A reason may have names that the client has chosen.
    private const int LongestReason = 200;

    private readonly Lock _gate = new();
    private readonly HashSet<(IPAddress? Client, string Why)> _told = [];
    private long _began = time.GetTimestamp();
    private long _untold;

    /// <summary>A client was turned away.</summary>
    /// <param name="client">Where it is; null if that is not known any more.</param>
    /// <param name="why">Such as "it has shown no certificate".</param>
    public void Add(IPEndPoint? client, string why)
    {
        string reason = why[..Math.Min(why.Length, LongestReason)];
        long untold = 0;
        lock (_gate)
        {
            if (time.GetElapsedTime(_began) >= Period)
            {
                (_began, untold, _untold) = (time.GetTimestamp(), _untold, 0);
                _told.Clear();
            }

            if (_told.Count == LinesOfPeriod || !_told.Add((client?.Address, reason)))
            {
                _untold++;
                return;
            }
        }

        if (untold > 0)
        {
            AccessLog.RefusedMore(log, Code, untold);
        }

        AccessLog.Refused(log, Code, client, reason);
    }
}
