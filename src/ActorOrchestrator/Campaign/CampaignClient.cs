using System.Globalization;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Electing;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;
using Google.Protobuf;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Campaign;

/// <summary>Stands in the election and looks on, and tells a loop what happens. It decides nothing.</summary>
internal sealed class CampaignClient(IEtcdClient etcd, string election, IPeer loop) : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private CancellationTokenSource _campaign = new();

    /// <summary>Stands in the queue until it leads; then <see cref="Campaigned"/>.</summary>
    public void Campaign(EtcdSession session, ByteString value, EtcdKey resigned)
    {
        _campaign.Dispose();
        _campaign = new CancellationTokenSource();
        IEtcdElection elections = etcd.Election is ElectionClient own ? own.Reading(resigned.Bytes) : etcd.Election;
        _ = CampaignAsync(elections, session, value, _campaign.Token);
    }

    /// <summary>Leaves the queue; <see cref="Campaigned"/> comes when the candidate key is gone.</summary>
    public void GiveUp() => _campaign.Cancel();

    /// <summary>Tells of each leader.</summary>
    public void Observe() => _ = ObserveAsync();

    /// <summary>Deletes the leader key; then <see cref="TenureOver"/>.</summary>
    /// <param name="leadership">The tenure.</param>
    /// <param name="resigned">Where the token is left, so that a successor knows that it need not wait (E17).</param>
    public void Resign(Leadership leadership, EtcdKey resigned) => _ = ResignAsync(leadership, resigned);

    /// <summary>Asks for the token of the last leader that has resigned.</summary>
    public void ReadResigned(EtcdKey resigned) => _ = ReadResignedAsync(resigned);

    public void Dispose()
    {
        _campaign.Cancel();
        _campaign.Dispose();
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

    private async Task CampaignAsync(
        IEtcdElection elections, EtcdSession session, ByteString value, CancellationToken stop)
    {
        Campaigned campaigned;
        try
        {
            Leadership won = await elections.CampaignAsync(election, session, value, stop).ConfigureAwait(false);
            campaigned = new Campaigned(won, null);
        }
        catch (Exception failure)
        {
            campaigned = new Campaigned(null, StoreFailure.Of(failure));
        }

        Tell(campaigned);
        if (campaigned.Leadership is { } leadership)
        {
            TenureEnd end = await leadership.Ended.ConfigureAwait(false);
            Tell(new TenureOver(leadership, end));
        }
    }

    private async Task ObserveAsync()
    {
        try
        {
            await foreach (LeaderState state in etcd.Election.ObserveAsync(election, _stopping.Token)
                .ConfigureAwait(false))
            {
                Tell(new Observed(state, null));
            }
        }
        catch (Exception failure)
        {
            Tell(new Observed(null, StoreFailure.Of(failure)));
        }
    }

    private async Task ResignAsync(Leadership leadership, EtcdKey resigned)
    {
        var token = ByteString.CopyFromUtf8(ResignedText.Of(leadership.Token.CreateRevision));
        try
        {
            await leadership.ResignAsync([Op.Put(resigned.Bytes, token)]).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            // etcd refuses to delete the key: only the end of the session can take it away.
            Tell(new ResignRefused(StoreFailure.Of(failure)));
        }
    }

    private async Task ReadResignedAsync(EtcdKey resigned)
    {
        string text = "";
        try
        {
            RangeResponse read = await etcd.Kv
                .RangeAsync(new RangeRequest { Key = resigned.Bytes }, default, _stopping.Token)
                .ConfigureAwait(false);
            text = ResignedText.In(read);
        }
        catch (Exception failure)
            when (failure is EtcdException or OperationCanceledException or ObjectDisposedException)
        {
            // Not known is as not resigned: the successor waits.
        }

        Tell(new ResignedRead(text));
    }
}

/// <summary>What an observer sees.</summary>
internal sealed record Observed(LeaderState? State, StoreFailure? Failure) : IInnerMessage;

/// <summary>The leader key could not be deleted.</summary>
internal sealed record ResignRefused(StoreFailure Failure) : IInnerMessage;

/// <summary>The token of the last leader that has resigned; empty if that is not known.</summary>
internal sealed record ResignedRead(string Token) : IInnerMessage;

/// <summary>How a token is left behind by a leader that resigns.</summary>
internal static class ResignedText
{
    public static string Of(long createRevision) => createRevision.ToString(CultureInfo.InvariantCulture);

    public static string In(RangeResponse read) => read.Kvs is [var found] ? found.Value.ToStringUtf8() : "";
}
