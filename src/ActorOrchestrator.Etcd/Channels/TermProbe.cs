using System.Collections.Concurrent;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Etcd.Channels;

/// <summary>Asks all endpoints for their Raft term while a call has no answer. Thread-safe.</summary>
/// <remarks>A member that has forwarded a request to a leader that then fails says nothing until the deadline. A new
/// term tells that from a slow store, which a repeated request would only make slower.</remarks>
internal sealed class TermProbe(Calls calls)
{
    private readonly ConcurrentDictionary<EtcdEndpoint, bool> _asked = [];
    private readonly ConcurrentDictionary<EtcdEndpoint, ulong> _terms = [];

    /// <summary>How often a call without an answer looks at the term.</summary>
    public static TimeSpan Interval { get; } = TimeSpan.FromMilliseconds(400);

    /// <summary>Gets an endpoint that has missed an election. Its streams would be silent until a PING fails.
    /// </summary>
    public Action<EtcdEndpoint>? OnAvoided { get; set; }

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

    /// <summary>Whether another endpoint has told a later term. A frozen leader never learns of its successor.
    /// </summary>
    public bool IsBehind(EtcdEndpoint endpoint)
    {
        ulong own = _terms.GetValueOrDefault(endpoint);
        // A term above the store's is from before a restore.
        return _terms.Values.Any(term => term > own && term <= calls.Store.Term);
    }

    public void AvoidThoseBehind(string why)
    {
        foreach (EtcdEndpoint endpoint in ((IEtcdCalls)calls).Endpoints.Where(IsBehind))
        {
            calls.EndpointFailed(endpoint, why);
            OnAvoided?.Invoke(endpoint);
        }
    }

    private async Task AskAsync(EtcdEndpoint endpoint)
    {
        try
        {
            var options = new CallOptions { Endpoint = endpoint, Repeat = RepeatRule.Never, IsProbe = true };
            IEtcdResponse answer;
            try
            {
                answer = await calls.UnaryAsync(EtcdMethods.MemberList, new(), options, CancellationToken.None)
                    .ConfigureAwait(false);
            }
            catch (EtcdException refused) when (refused.Is(EtcdErrorTexts.PermissionDenied))
            {
                // etcd 3.5.28 and 3.6.9 list the members only to root. An empty transaction needs no permission. It
                // is not the first choice, because it counts as an ambiguous write if it gets no answer.
                answer = await calls.UnaryAsync(EtcdMethods.Txn, new(), options, CancellationToken.None)
                    .ConfigureAwait(false);
            }

            _terms[endpoint] = answer.Header?.RaftTerm ?? 0;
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
