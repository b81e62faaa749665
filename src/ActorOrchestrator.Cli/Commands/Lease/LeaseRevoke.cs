using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Lease;

/// <summary><c>ao lease revoke</c>.</summary>
internal sealed class LeaseRevoke : Verb
{
    private readonly Argument<string> _id = Required<string>("ID", "The lease id, as shown by ao lease list.");

    public LeaseRevoke()
        : base("revoke", "Revokes a lease and deletes its keys.", "ao lease revoke 694d8d2e5a3f1c07") => Add(_id);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        long id = LeaseIds.Parse(call.Arguments.GetRequiredValue(_id));
        await using IEtcdClient etcd = call.Connect();
        if ((!call.Settings.Yes || call.Settings.DryRun)
            && !await call.ConfirmAsync(await PreviewAsync(etcd, id, stop), stop))
        {
            return ExitCodes.Done;
        }

        LeaseRevokeResponse revoked = await etcd.Lease.RevokeAsync(id, cancellationToken: stop);
        return call.Print(Report.One(("id", LeaseIds.Text(id))) with
        {
            Message = revoked,
            Sentence = $"Lease {LeaseIds.Text(id)} is revoked.",
        });
    }

    private static async Task<Report> PreviewAsync(IEtcdClient etcd, long id, CancellationToken stop)
    {
        LeaseTimeToLiveResponse lease = await etcd.Lease.TimeToLiveAsync(id, keys: true, cancellationToken: stop);
        if (lease.TTL < 0)
        {
            throw new CliException("AO-CLI-9021", $"There is no lease {LeaseIds.Text(id)}.");
        }

        IEnumerable<ByteString> shown = lease.Keys.Take(Limits.PreviewedKeys);
        string keys = lease.Keys.Count == 1 ? "1 key" : $"{lease.Keys.Count} keys";
        return new Report([new("key", IsLong: true)], [.. shown.Select(key => new Row(Escapes.Of(key)))])
        {
            Note = $"Lease {LeaseIds.Text(id)} will be revoked, and {keys} will be deleted.",
        };
    }
}
