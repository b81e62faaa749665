using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>Sends transactions and hands their answers to a loop. It decides nothing and repeats nothing: the loop
/// does, since it has to ask the gate before each sending (L8).</summary>
internal sealed class TxnClient(IEtcdClient etcd, TimeSpan timeout, IPeer loop) : IDisposable
{
    private static readonly CallOptions Once = new() { Repeat = RepeatRule.Never, EndsAtElection = true };

    private readonly CancellationTokenSource _stopping = new();

    /// <param name="number">Comes back with the answer.</param>
    /// <param name="request">Not changed by anybody from now on.</param>
    public void Send(long number, TxnRequest request) => _ = SendAsync(number, request);

    public void Dispose()
    {
        _stopping.Cancel();
        _stopping.Dispose();
    }

    // Nobody is there any more for what comes after the end.
    private void Tell(ILocalMessage message)
    {
        if (!_stopping.IsCancellationRequested)
        {
            loop.Tell(message, loop);
        }
    }

    private async Task SendAsync(long number, TxnRequest request)
    {
        TxnProtocol.Answered answered;
        try
        {
            TxnResponse answer = await etcd.Kv
                .TxnAsync(request, Once with { Deadline = timeout }, _stopping.Token)
                .ConfigureAwait(false);
            answered = new TxnProtocol.Answered(number, answer, null);
        }
        catch (Exception failure)
        {
            answered = new TxnProtocol.Answered(number, null, StoreFailure.Of(failure));
        }

        Tell(answered);
    }
}
