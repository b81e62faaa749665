using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Diagnostics;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Cluster.Discovering;

/// <summary>Lists this node under its service for as long as it lives, and finds the nodes of services.</summary>
internal sealed class RegistryClient(SharedClient shared, DiscoverySettings settings)
{
    private readonly LogPace _foreign = new(shared.Time);
    private volatile EtcdSession? _listedBy;

    /// <summary>Whether others can find this node now.</summary>
    public bool IsListed => _listedBy is { IsLost: false };

    private string OwnKey => Below(settings.ServiceName)
        + IdText.Escape(string.Create(CultureInfo.InvariantCulture, $"{settings.Host}:{settings.Port}"));

    /// <summary>Puts the key again whenever it is gone, until it is stopped; then deletes it.</summary>
    public async Task PublishAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await StayListedAsync(stop).ConfigureAwait(false);
            }
            catch (Exception failure)
            {
                await shared.BackOffAsync("Discovery", failure, stop)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }

        await WithdrawAsync().ConfigureAwait(false);
    }

    /// <param name="service">Any text.</param>
    /// <param name="portName">Null or empty for any.</param>
    /// <param name="deadline">Of the request.</param>
    /// <exception cref="EtcdException">etcd has not answered.</exception>
    public async Task<ImmutableArray<Contact>> FindAsync(string service, string? portName, TimeSpan deadline)
    {
        var range = KeyRange.Prefix(Below(service));
        var request = new RangeRequest { Key = range.Key, RangeEnd = range.End, Limit = Limits.Nodes };
        RangeResponse found =
            await shared.Etcd.Kv.RangeAsync(request, new CallOptions { Deadline = deadline }).ConfigureAwait(false);
        return
        [
            .. found.Kvs.Select(Read).OfType<Contact>().Where(contact => string.IsNullOrEmpty(portName)
                || string.IsNullOrEmpty(contact.PortName)
                || portName.Equals(contact.PortName, StringComparison.Ordinal)),
        ];
    }

    private string Below(string service) => $"{settings.Prefix}/{IdText.Escape(service)}/";

    private async Task StayListedAsync(CancellationToken stop)
    {
        EtcdSession session = await shared.SessionAsync(settings.Ttl).WaitAsync(stop).ConfigureAwait(false);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, session.Lost);
        var contact = new Contact(settings.Host, settings.Port, settings.PortName);
        PutResponse put = await shared.Etcd.Kv.PutAsync(
            OwnKey, JsonSerializer.Serialize(contact, ContactJson.Default.Contact), session.LeaseId,
            new CallOptions { Repeat = RepeatRule.Idempotent }, stop).ConfigureAwait(false);
        _listedBy = session;
        IEtcdWatcher watcher = shared.Etcd.Watch.Open(
            new WatchSpec(KeyRange.Single(OwnKey)) { StartRevision = put.Header.Revision + 1, NoPut = true });
        await using (watcher.ConfigureAwait(false))
        {
            // However the watch ends, the key is put again.
            Task deleted = watcher.ReadAllAsync(either.Token).AnyAsync(batch => !batch.IsProgress, either.Token)
                .AsTask();
            await deleted.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await Task.Delay(Limits.RetryPause, shared.Time, stop).ConfigureAwait(false);
    }

    /// <summary>Only under its own lease: a successor at the same address may have put the key.</summary>
    private async Task WithdrawAsync()
    {
        if (Interlocked.Exchange(ref _listedBy, null) is not { IsLost: false } session)
        {
            return;
        }

        try
        {
            await Txn.When(Guard.Lease(OwnKey).EqualTo(session.LeaseId)).Then(Op.Delete(OwnKey))
                .CommitAsync(shared.Etcd.Kv, new CallOptions { Deadline = Limits.QuickCall }).ConfigureAwait(false);
        }
        catch (EtcdException failure)
        {
            shared.Log.EtcdSilent("Discovery", $"{failure.Message} {OwnKey} expires with its lease.");
        }
    }

    private Contact? Read(KeyValue pair)
    {
        try
        {
            if (JsonSerializer.Deserialize(pair.Value.Span, ContactJson.Default.Contact) is
                { Host.Length: > 0, Port: > 0 and <= ushort.MaxValue } contact)
            {
                return contact;
            }
        }
        catch (JsonException)
        {
            // Reported below, like a value that lacks its fields.
        }

        if (_foreign.IsDue())
        {
            shared.Log.ForeignKey(pair.Key.ToStringUtf8());
        }

        return null;
    }
}

/// <summary>Where a node of a service listens: the value of its key.</summary>
internal sealed record Contact(string Host, int Port, string? PortName);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.KebabCaseLower)]
[JsonSerializable(typeof(Contact))]
internal sealed partial class ContactJson : JsonSerializerContext;
