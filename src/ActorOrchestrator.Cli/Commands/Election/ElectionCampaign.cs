using System.CommandLine;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.Cli.Output;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Election;

/// <summary><c>ao election campaign</c>: it leads as long as it runs.</summary>
internal sealed class ElectionCampaign : Verb
{
    private readonly Argument<string> _name = Required<string>("NAME", "The election name.");
    private readonly Argument<string> _value = Required<string>("VALUE", "The value that observers see.");
    private readonly Option<string> _ttl =
        Value<string>("--ttl", "Lease TTL: the failover delay if this process dies; 10s by default.", "TIME");

    public ElectionCampaign()
        : base(
            "campaign",
            "Campaigns in an election and, once elected, stays leader until Ctrl+C.",
            "ao election campaign /demo/election me")
    {
        Add(_name);
        Add(_value);
        Add(_ttl);
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string name = call.Arguments.GetRequiredValue(_name);
        await using IEtcdClient etcd = call.Connect();
        KeyValue? before = await etcd.Election.LeaderAsync(name, cancellationToken: stop);
        if (call.Settings.DryRun)
        {
            return call.Print(Report.One(
                ("election", name), ("waitsFor", before is null ? null : Escapes.Of(before.Value))));
        }

        await using EtcdSession session = await etcd.Lease.OpenSessionAsync(Session(call), stop);
        call.Progress(before is null
            ? $"Election {name} has no leader."
            : $"{UserText.Escape(Escapes.Of(before.Value))} leads {name}; waiting.");
        var value = ByteString.CopyFromUtf8(call.Arguments.GetRequiredValue(_value));
        await using Leadership own = await etcd.Election.CampaignAsync(name, session, value, stop);
        call.Printer.Begin(ElectionLeader.Columns).Write(
        [
            new Row(own.Token.CreateRevision, Escapes.Of(value), Escapes.Of(own.Key), LeaseIds.Text(session.LeaseId)),
        ]);
        TenureEnd end = await own.Ended.WaitAsync(stop);
        throw new CliException(
            "AO-CLI-9022",
            end is TenureEnd.SessionLost ? "Leadership lost: the lease could not be kept alive."
                : "Leadership lost: the candidate key was deleted.");
    }

    private SessionOptions Session(Call call)
    {
        try
        {
            return call.Arguments.GetValue(_ttl) is { } ttl
                ? new SessionOptions { Ttl = TimeSpan.FromSeconds(Durations.ParseSeconds(ttl)) }
                : new SessionOptions();
        }
        catch (FormatException wrong)
        {
            throw CliException.Usage("AO-CLI-9003", wrong.Message, "For example `--ttl 10s`.");
        }
    }
}
