using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Cluster;

/// <summary><c>ao events</c>.</summary>
internal sealed class EventsVerb : Verb
{
    private readonly Option<string?> _since =
        Value<string?>("--since", "How far back to look; each member keeps its last 1,024 events.", "TIME");

    private readonly Option<bool> _watch = Flag("--watch", "Follows new events until Ctrl+C.", "-w");

    public EventsVerb()
        : base("events", "Shows recent events from the members.", "ao events --since 10m")
    {
        Add(_since);
        Add(_watch);
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        DateTimeOffset from = Since(call);
        bool watch = call.Arguments.GetValue(_watch);
        await using ClusterClient cluster = call.ConnectCluster(withCaptures: true);
        Printer.RowStream lines = call.Printer.Begin("at", "member", "kind", "text");
        var seen = new Dictionary<string, long>(StringComparer.Ordinal);
        do
        {
            ImmutableArray<MemberInfo> members = await cluster.FindAsync(name: null, stop);
            ImmutableArray<NodeEvent> events = await ReadAsync(cluster, members, seen, stop);
            lines.Write(
            [
                .. events.Where(told => told.At >= from).OrderBy(told => told.At)
                    .Select(told => new Row(told.At, told.Member, told.Kind, told.Text)),
            ]);
            await (watch ? Task.Delay(Limits.EffectPause, call.Shell.Time, stop) : Task.CompletedTask);
        }
        while (watch);

        return ExitCodes.Done;
    }

    private static async Task<ImmutableArray<NodeEvent>> ReadAsync(
        ClusterClient cluster, ImmutableArray<MemberInfo> members, Dictionary<string, long> seen,
        CancellationToken stop)
    {
        var events = ImmutableArray.CreateBuilder<NodeEvent>();
        foreach (MemberInfo member in members)
        {
            string path = $"/events?after={seen.GetValueOrDefault(member.Address)}";
            ImmutableArray<Said<ImmutableArray<NodeEvent>>> said =
                await cluster.AskAsync([member], path, ApiJson.Default.ImmutableArrayNodeEvent, stop);
            if (said[0] is { Fault: null, Value: [.., var last] told })
            {
                seen[member.Address] = last.Id;
                events.AddRange(told);
            }
        }

        return events.ToImmutable();
    }

    private DateTimeOffset Since(Call call)
    {
        try
        {
            return call.Arguments.GetValue(_since) is { } since
                ? call.Shell.Time.GetUtcNow() - Durations.Parse(since)
                : DateTimeOffset.MinValue;
        }
        catch (FormatException wrong)
        {
            throw CliException.Usage("AO-CLI-9003", wrong.Message, $"For example `{Example}`.");
        }
    }
}
