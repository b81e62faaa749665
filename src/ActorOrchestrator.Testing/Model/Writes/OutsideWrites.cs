using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.Testing.Model.Members;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Model.Writes;

/// <summary>Writes of tests and faults. They need no wire and no permission, and take no time; but like all writes
/// they need a leader, and wait for one in their order.</summary>
internal sealed class OutsideWrites(ModelCluster cluster, Authors authors)
{
    private const int WaitingMax = 100_000;

    private readonly Queue<(Func<IMessage?> Make, string Who)> _waiting = [];

    /// <summary>Writes now, or as soon as there is a leader.</summary>
    /// <param name="make">Gives the request when it is its turn; null if there is nothing to do any more.</param>
    /// <param name="who">For the history.</param>
    /// <returns>The response; null if it has to wait, or there was nothing to do.</returns>
    /// <exception cref="InvalidOperationException">It is refused, or too many wait.</exception>
    public IMessage? Write(Func<IMessage?> make, string who)
    {
        Flush();
        if (cluster.Elections.Leader is { } leader)
        {
            return Apply(leader, make(), who);
        }

        if (_waiting.Count >= WaitingMax)
        {
            throw new InvalidOperationException($"{WaitingMax} writes wait for a leader.");
        }

        _waiting.Enqueue((make, who));
        return null;
    }

    /// <summary>The members are at rest: what waits is written, if there is a leader now.</summary>
    public void Look()
    {
        if (_waiting.Count > 0 && cluster.Elections.Leader is not null)
        {
            cluster.Pump.Leave(Flush);
        }
    }

    /// <summary>Forgets what waits.</summary>
    public void Clear() => _waiting.Clear();

    private static EtcdMethod MethodOf(IMessage request) => request switch
    {
        PutRequest => EtcdMethods.Put,
        DeleteRangeRequest => EtcdMethods.DeleteRange,
        TxnRequest => EtcdMethods.Txn,
        CompactionRequest => EtcdMethods.Compact,
        LeaseGrantRequest => EtcdMethods.LeaseGrant,
        LeaseRevokeRequest => EtcdMethods.LeaseRevoke,
        AlarmRequest => EtcdMethods.Alarm,
        _ => throw new ArgumentException($"{request.Descriptor.Name} is not a write.", nameof(request)),
    };

    private void Flush()
    {
        while (cluster.Elections.Leader is { } leader && _waiting.TryDequeue(out var next))
        {
            Apply(leader, next.Make(), next.Who);
        }
    }

    private IMessage? Apply(Face leader, IMessage? request, string who)
    {
        if (request is null)
        {
            return null;
        }

        Task<IMessage>? written = null;
        cluster.Pump.Enter(() => written = ApplyAsync(leader, request, who));
        if (written is { IsCompleted: true })
        {
            return written.GetAwaiter().GetResult();
        }

        // The leader is handing over to a member that does not answer.
        cluster.Pulse.AfterRequest();
        cluster.Pump.Watch(written!);
        return null;
    }

    private async Task<IMessage> ApplyAsync(Face leader, IMessage request, string who)
    {
        using Authors.Entry author = authors.Add(leader, request, who);
        EtcdMethod method = MethodOf(request);
        try
        {
            Reply reply = await leader.Process!.Services.CallAsync(method, request, ServerCall.Internal)
                .ConfigureAwait(false);
            return reply.ToMessage(method.ResponseReader);
        }
        catch (RefusedException refused)
        {
            throw new WriteRefusedException($"{method.Name} by {who}", refused.Error);
        }
    }
}

/// <summary>etcd has refused a write of a test or a fault.</summary>
internal sealed class WriteRefusedException(string what, EtcdError error)
    : InvalidOperationException($"{what} was refused: {error.Text}")
{
    public EtcdError Error => error;
}
