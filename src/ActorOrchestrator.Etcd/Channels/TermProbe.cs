using System.Collections.Concurrent;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Etcd.Channels;

/// <summary>Asks all endpoints for their Raft term while a call has no answer. Thread-safe.</summary>
/// <remarks>A member that has forwarded a request to a leader that then fails says nothing until the deadline. A new
/// term tells that from a slow store, which a repeated request would only make slower.</remarks>
internal sealed class TermProbe(Calls calls)
{
    private readonly ConcurrentDictionary<EtcdEndpoint, bool> _asked = [];

    /// <summary>How often a call without an answer looks at the term.</summary>
    public static TimeSpan Interval { get; } = TimeSpan.FromMilliseconds(400);

    /// <summary>The answers show in <see cref="StoreView.Term"/>.</summary>
    public void Ask()
    {
        foreach (EtcdEndpoint endpoint in ((IEtcdCalls)calls).Endpoints)
        {
            if (_asked.TryAdd(endpoint, true))
            {
                _ = AskAsync(endpoint);
            }
        }
    }

    // Unlike the status, the list of members is told to every login.
    private async Task AskAsync(EtcdEndpoint endpoint)
    {
        try
        {
            var options = new CallOptions { Endpoint = endpoint, Repeat = RepeatRule.Never, IsProbe = true };
            await calls.UnaryAsync(EtcdMethods.MemberList, new MemberListRequest(), options, CancellationToken.None)
                .ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is EtcdException or ObjectDisposedException)
        {
            // The waiting call has its own deadline, and reports what has failed.
        }
        finally
        {
            _asked.TryRemove(endpoint, out _);
        }
    }
}
