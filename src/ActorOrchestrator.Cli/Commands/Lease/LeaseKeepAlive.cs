using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Lease;

/// <summary><c>ao lease keep-alive</c>.</summary>
internal sealed class LeaseKeepAlive : Verb
{
    private readonly Argument<string> _id = Required<string>("ID", "The lease id, as shown by ao lease list.");
    private readonly Option<bool> _once = Flag("--once", "Renews the lease once and exits.");

    public LeaseKeepAlive()
        : base("keep-alive", "Keeps a lease alive until Ctrl+C.", "ao lease keep-alive 694d8d2e5a3f1c07")
    {
        Add(_id);
        Add(_once);
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        long id = LeaseIds.Parse(call.Arguments.GetRequiredValue(_id));
        await using IEtcdClient etcd = call.Connect();
        if (call.Settings.DryRun)
        {
            return call.Print(LeaseShow.Report(await etcd.Lease.TimeToLiveAsync(id, cancellationToken: stop)));
        }

        Printer.RowStream lines = call.Printer.Begin("id", new("ttl", "s"));
        while (true)
        {
            LeaseKeepAliveResponse kept = await etcd.Lease.KeepAliveOnceAsync(id, cancellationToken: stop);
            if (kept.TTL <= 0)
            {
                throw new CliException("AO-CLI-9021", $"Lease {LeaseIds.Text(id)} does not exist or has expired.");
            }

            lines.Write(
                [new Row(LeaseIds.Text(id), kept.TTL)],
                EtcdJson.Flat(kept.Header, ("ID", kept.ID), ("TTL", kept.TTL)));
            if (call.Arguments.GetValue(_once))
            {
                return ExitCodes.Done;
            }

            // Three times in a TTL, as etcd's own client: two may be lost.
            var pause = TimeSpan.FromSeconds(Math.Max(0.5, kept.TTL / 3.0));
            await Task.Delay(pause, call.Shell.Time, CancellationToken.None).WaitAsync(stop);
        }
    }
}
