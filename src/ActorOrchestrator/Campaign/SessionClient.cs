using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;
using Google.Protobuf;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Campaign;

/// <summary>Opens a session with its member key, and tells a loop when either is gone. It decides nothing.</summary>
/// <param name="etcd">The client.</param>
/// <param name="options">Of the session.</param>
/// <param name="member">The member key; null for none.</param>
/// <param name="loop">Who is told.</param>
internal sealed class SessionClient(IEtcdClient etcd, SessionOptions options, EtcdKey? member, IPeer loop) : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();

    /// <summary>Checked before each attempt. After a restore the backup's member key is in the way, and the attempts
    /// fill the new Raft log, whose shortness may be the only sign of that restore.</summary>
    public ImmutableArray<RestoreClient> Restores { get; init; } = [];

    public ExtraLeases ExtraLeases => field ??= new ExtraLeases(etcd, options, lease => _ = TellEndAsync(lease));

    /// <param name="value">Of the member key.</param>
    public void Open(ByteString value) => _ = OpenAsync(value);

    /// <summary>Revokes the lease, which deletes all its keys; then <see cref="SessionClosed"/>.</summary>
    public void Close(EtcdSession session) => _ = CloseAsync(session);

    /// <summary>Revokes the lease after a time, also if the loop has ended by then.</summary>
    public void CloseAfter(EtcdSession session, TimeSpan delay, TimeProvider time) =>
        _ = delay > TimeSpan.Zero ? CloseAfterAsync(session, delay, time) : CloseAsync(session);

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

    private async Task OpenAsync(ByteString value)
    {
        EtcdSession? session = null;
        Opened opened;
        try
        {
            foreach (RestoreClient restore in Restores)
            {
                await restore.HoldIfRestoredAsync(_stopping.Token).ConfigureAwait(false);
            }

            session = await etcd.Lease.OpenSessionAsync(options, _stopping.Token).ConfigureAwait(false);
            opened = member is { } key
                ? await RegisterAsync(session, key, value).ConfigureAwait(false)
                : new Opened(session, null, null, IsTaken: false);
        }
        catch (Exception failure)
        {
            opened = new Opened(null, null, StoreFailure.Of(failure), IsTaken: false);
        }

        if (opened.Session is null && session is not null)
        {
            await session.CloseAsync().ConfigureAwait(false);
        }

        Tell(opened);
        if (opened is { Session: { } live, Member: var token })
        {
            _ = TellEndAsync(live);
            _ = token is null ? Task.CompletedTask : TellKeyGoneAsync(token);
        }
    }

    private async Task<Opened> RegisterAsync(EtcdSession session, EtcdKey key, ByteString value)
    {
        TxnRequest request = Etcd.Txn.When(Guard.CreateRevision(KeyRange.Single(key.Bytes)).EqualTo(0))
            .Then(Op.Put(key.Bytes, value, session.LeaseId))
            .Else(Op.Get(KeyRange.Single(key.Bytes)))
            .Build();

        // Twice is as good as once: whoever finds the key with the own lease has written it.
        TxnResponse answer = await etcd.Kv
            .TxnAsync(request, new CallOptions { Repeat = RepeatRule.Idempotent }, _stopping.Token)
            .ConfigureAwait(false);
        long created = answer.Succeeded ? answer.Header.Revision
            : answer.Responses[0].ResponseRange.Kvs is [var found] && found.Lease == session.LeaseId
                ? found.CreateRevision
                : 0;
        return created > 0
            ? new Opened(session, new FenceToken(key, created, session.LeaseId), null, IsTaken: false)
            : new Opened(null, null, null, IsTaken: true);
    }

    private async Task TellEndAsync(EtcdSession session)
    {
        SessionEnd end = await session.Ended.ConfigureAwait(false);
        Tell((end, session.OwnDelay) switch
        {
            (SessionEnd.DeadlinePassed, { } delay) => new Ended("AO-SES-1506", delay),
            (SessionEnd.DeadlinePassed, _) => new Ended("AO-SES-1502", "etcd did not answer before the local deadline"),
            (SessionEnd.LeaseGone, _) => new Ended("AO-SES-1501", "etcd says that the lease is gone"),
            _ => new Ended("AO-SES-1501", "its etcd client was disposed of; stop a host before you dispose of it"),
        });
    }

    /// <summary>Without the member key, no transaction of a member's tree passes any more.</summary>
    private async Task TellKeyGoneAsync(FenceToken token)
    {
        try
        {
            await KeyWatchClient.UntilGoneAsync(etcd, token, _stopping.Token).ConfigureAwait(false);
            Tell(new Ended("AO-SES-1501", $"the member key {token.Key} was deleted"));
        }
        catch (OperationCanceledException)
        {
            // The session ended before its key.
        }
        catch (ObjectDisposedException)
        {
            // The client was closed with the process.
        }
    }

    private async Task CloseAfterAsync(EtcdSession session, TimeSpan delay, TimeProvider time)
    {
        await Task.Delay(delay, time, CancellationToken.None).ConfigureAwait(false);
        await CloseAsync(session).ConfigureAwait(false);
    }

    private async Task CloseAsync(EtcdSession session)
    {
        await Task.WhenAll(ExtraLeases.CloseAsync(), session.CloseAsync()).ConfigureAwait(false);
        loop.Tell(new SessionClosed(), loop);
    }
}
