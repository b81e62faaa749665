using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Lease;

/// <summary><c>ao lease show</c>, which etcdctl calls timetolive.</summary>
internal sealed class LeaseShow : Verb
{
    private readonly Argument<string> _id = Required<string>("ID", "The lease id, as shown by ao lease list.");
    private readonly Option<bool> _keys = Flag("--keys", "Also shows the attached keys.");

    public LeaseShow()
        : base("show", "Shows a lease's time to live.", "ao lease show 694d8d2e5a3f1c07 --keys")
    {
        Aliases.Add("timetolive");
        Add(_id);
        Add(_keys);
    }

    /// <summary>A lease; also one that is gone, as etcdctl shows it.</summary>
    public static Report Report(LeaseTimeToLiveResponse lease)
    {
        JsonArray? keys = lease.Keys.Count == 0
            ? null
            : new JsonArray([.. lease.Keys.Select(key => (JsonNode)key.ToBase64())]);
        string? names = keys is null ? null : string.Join(' ', lease.Keys.Select(Escapes.Of));
        return Output.Report.One(
            ("id", LeaseIds.Text(lease.ID)),
            (new("remaining", "s"), lease.TTL),
            (new("ttl", "s"), lease.GrantedTTL),
            ("keys", names)) with
        {
            Document = EtcdJson.Flat(
                lease.Header, ("id", lease.ID), ("ttl", lease.TTL), ("granted-ttl", lease.GrantedTTL), ("keys", keys)),
            Sentence = lease.TTL < 0 ? $"Lease {LeaseIds.Text(lease.ID)} has expired, or was revoked." : null,
        };
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        long id = LeaseIds.Parse(call.Arguments.GetRequiredValue(_id));
        await using IEtcdClient etcd = call.Connect();
        return call.Print(Report(
            await etcd.Lease.TimeToLiveAsync(id, call.Arguments.GetValue(_keys), cancellationToken: stop)));
    }
}
