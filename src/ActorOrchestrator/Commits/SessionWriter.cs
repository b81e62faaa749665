using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;
using Google.Protobuf;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Commits;

/// <summary>Commits the batches of one session, one at a time, through anything but the end of that session.</summary>
/// <remarks>
/// <para>
/// A request whose answer was lost may still arrive at any time: a late claim would hold a job that nobody runs, and a
/// late save would turn a checkpoint back. So each request compares the session's marker with the revision that was
/// seen last, and rewrites it. A batch is sent until it is answered; it may be applied twice in a row, but never after
/// the next one.
/// </para>
/// <para>
/// The marker also shows a restore that the session has outlived: if the backup lacks any claim or release of this
/// session, its marker is older. Then others may hold this member's jobs, so the session ends.
/// </para>
/// </remarks>
/// <param name="onRestored">Gets the reason on any thread, after the session's gate was closed.</param>
internal sealed class SessionWriter(
    LoopContext loop, SessionStarted session, EtcdKey markerKey, Action<string> onRestored)
{
    private const string Subject = "writes";
    private const int FailuresTold = 3;

    // Jobs that do not save would otherwise never learn of a restore.
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(5);

    private readonly OrchestratorSetting _setting = loop.Setting;
    private TxnBatch? _open;
    private long _markerRevision;
    private bool _isClosed;

    public bool IsBusy => _open is not null;

    /// <summary>Whether etcd refuses the open batch for a reason that only an operator can remove.</summary>
    public bool IsRefused { get; private set; }

    public void Send(TxnBatch batch)
    {
        _open = batch;
        _ = SendAsync(batch, session.Gate.Closed);
    }

    /// <summary>Reads the marker now and then, for as long as the session holds.</summary>
    public void Watch() => loop.After("#marker", CheckInterval, () => _ = CheckAsync());

    /// <summary>Tells all who wait that the session has ended.</summary>
    public void Close()
    {
        TxnBatch? open = _open;
        _open = null;
        _isClosed = true;
        open?.Parts.ForEach(part => part.Then(null, 0));
        _setting.Jobs.Clear("AO-JOB-0305", Subject);
    }

    private async Task SendAsync(TxnBatch batch, CancellationToken closed)
    {
        for (int failures = 0; session.Gate.IsOpen; failures++)
        {
            try
            {
                var call =
                    new CallOptions { Deadline = _setting.Options.Advanced.RequestTimeout, EndsAtElection = true };
                TxnResponse answer =
                    await _setting.Etcd.Kv.TxnAsync(RequestOf(batch), call, closed).ConfigureAwait(false);
                if (answer.Succeeded)
                {
                    _markerRevision = batch.HasWrites ? answer.Header.Revision : _markerRevision;
                    loop.Later(() => OnAnswered(batch, answer));
                    return;
                }

                // An earlier attempt was applied. Or the member key is gone, which ends the session in a moment.
                if (answer.Responses[0].ResponseRange.Kvs is [var marker] && IsRestored(marker, _markerRevision))
                {
                    return;
                }

                _markerRevision = TxnParts.StateOf(answer.Responses[0])?.ModRevision ?? 0;
            }
            catch (Exception fault) when (StoreFailure.Of(fault) is var failure)
            {
                if (failure.Class is ErrorClass.Permanent || failures >= FailuresTold)
                {
                    loop.Later(() => OnFailed(batch, failure));
                }
            }

            // Short, and not cancelled: a cancelled delay would continue outside a simulation.
            await Task.Delay(loop.Pauses.AfterFailures(Math.Min(failures, 4)), _setting.Time, CancellationToken.None)
                .ConfigureAwait(false);
        }
    }

    private async Task CheckAsync()
    {
        long written = Volatile.Read(ref _markerRevision);
        try
        {
            RangeResponse read = await _setting.Etcd.Kv
                .RangeAsync(new RangeRequest { Key = markerKey.Bytes }, default, session.Gate.Closed)
                .ConfigureAwait(false);
            if (read.Kvs is [var marker] && IsRestored(marker, written))
            {
                return;
            }
        }
        catch (Exception fault) when (fault is EtcdException or OperationCanceledException or ObjectDisposedException)
        {
            // The session says when etcd has been away for too long.
        }

        loop.Later(() =>
        {
            if (!_isClosed)
            {
                Watch();
            }
        });
    }

    private bool IsRestored(KeyValue marker, long written)
    {
        if (marker.ModRevision < written)
        {
            session.Gate.Close();
            onRestored($"etcd was restored, and lacks what this process wrote at revision {written}");
        }

        return marker.ModRevision < written;
    }

    private TxnRequest RequestOf(TxnBatch batch)
    {
        FenceToken member = session.Member!;
        var request = new TxnRequest
        {
            Compare =
            {
                new FencingToken(member.Key.Bytes, member.CreateRevision, member.LeaseId).Guard(),
                TxnParts.IsAt(markerKey, _markerRevision),
            },
            Success = { batch.Parts.Select(part => Op.Txn(part.Request)) },
            Failure = { TxnParts.Read(markerKey) },
        };

        // A request that only reads does no harm if it arrives late.
        if (batch.HasWrites)
        {
            request.Success.Add(TxnParts.Put(markerKey, ByteString.Empty, member.LeaseId, _markerRevision > 0));
        }

        return request;
    }

    private void OnFailed(TxnBatch batch, StoreFailure failure)
    {
        if (ReferenceEquals(batch, _open))
        {
            // An outage ends the session, but these leave jobs running that cannot save.
            IsRefused = failure.Class is ErrorClass.Permanent || failure.Is(EtcdErrorTexts.NoSpace);
            loop.Trouble(
                "AO-JOB-0305", Subject, $"claims and checkpoints cannot be written: {failure.Text}", IsRefused);
        }
    }

    private void OnAnswered(TxnBatch batch, TxnResponse answer)
    {
        if (!ReferenceEquals(batch, _open))
        {
            return;
        }

        (_open, IsRefused) = (null, false);
        _setting.Jobs.Clear("AO-JOB-0305", Subject);
        for (int i = 0; i < batch.Parts.Count; i++)
        {
            batch.Parts[i].Then(answer.Responses[i].ResponseTxn, answer.Header.Revision);
        }
    }
}
