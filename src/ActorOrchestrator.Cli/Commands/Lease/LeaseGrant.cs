using System.CommandLine;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Lease;

/// <summary><c>ao lease grant</c>.</summary>
internal sealed class LeaseGrant : Verb
{
    private readonly Argument<string> _ttl =
        Required<string>("TTL", "The time to live, in seconds or with a unit, such as 5m.");

    public LeaseGrant()
        : base("grant", "Grants a lease.", "ao lease grant 60") => Add(_ttl);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        long ttl = Ttl(call.Arguments.GetRequiredValue(_ttl));
        if (call.Settings.DryRun)
        {
            return call.Print(Report.One((new("ttl", "s"), ttl)));
        }

        await using IEtcdClient etcd = call.Connect();
        LeaseGrantResponse granted = await etcd.Lease.GrantAsync(
            new LeaseGrantRequest { TTL = ttl }, cancellationToken: stop);
        return call.Print(Report.One(("id", LeaseIds.Text(granted.ID)), (new("ttl", "s"), granted.TTL)) with
        {
            Document = EtcdJson.Flat(
                granted.Header, ("ID", granted.ID), ("TTL", granted.TTL), ("Error", granted.Error)),
        });
    }

    private long Ttl(string text)
    {
        try
        {
            return Durations.ParseSeconds(text);
        }
        catch (FormatException wrong)
        {
            throw CliException.Usage("AO-CLI-9003", wrong.Message, $"For example `{Example}`.");
        }
    }
}
