using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Cluster;

/// <summary><c>ao explain</c>.</summary>
internal sealed class ExplainVerb : Verb
{
    private readonly Argument<string?> _reactor = Optional<string?>("REACTOR", "The reactor; all by default.");

    private readonly Option<bool> _all = Flag("--all", "Also shows idle reactors.");

    public ExplainVerb()
        : base("explain", "Shows what each reactor is waiting for, and for how long.", "ao explain")
    {
        Add(_reactor);
        Add(_all);
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string? reactor = call.Arguments.GetValue(_reactor);
        string path = reactor is null ? "/explain" : $"/explain?reactor={Uri.EscapeDataString(reactor)}";
        await using ClusterClient cluster = call.ConnectCluster();
        ImmutableArray<Said<ImmutableArray<NodeExplanation>>> said = await cluster.AskAsync(
            await cluster.FindAsync(name: null, stop), path, ApiJson.Default.ImmutableArrayNodeExplanation, stop);
        if (said.All(one => one.Fault is not null))
        {
            throw new CliException(said[0].Fault!);
        }

        // Programs get all of them, and choose by the reason.
        bool isShort = reactor is null && call.Settings.Output is OutputFormat.Table && !call.Arguments.GetValue(_all);
        NodeExplanation[] all = [.. said.Where(one => one.Fault is null).SelectMany(one => one.Value)];
        HashSet<NodeExplanation> idle = new(all.Where(one => IsIdle(one, all)), ReferenceEqualityComparer.Instance);
        bool IsLeftOut(NodeExplanation one) => isShort && idle.Contains(one);
        string others = idle.Count == 1 ? "1 reactor is waiting" : $"{idle.Count} reactors are waiting";
        return call.Print(new Report(
            ["member", "reactor", new("since", "s"), new("waitsFor", IsLong: true), "reason"],
            [.. said.SelectMany(one => Rows(one, IsLeftOut))])
        {
            Note = isShort && idle.Count > 0 ? $"{others} only for changes; --all shows them." : null,
        });
    }

    /// <summary>Whether it has done all there is to do. What only a leader does, others leave to it.</summary>
    private static bool IsIdle(NodeExplanation one, NodeExplanation[] all) => one.Reason switch
    {
        WaitReason.None or WaitReason.NotDue or WaitReason.RateLimited => true,
        WaitReason.Fenced => all.Any(other => other.Reason is not WaitReason.Fenced
            && other.Reactor.Equals(one.Reactor, StringComparison.Ordinal)),
        _ => false,
    };

    private static IEnumerable<Row> Rows(
        Said<ImmutableArray<NodeExplanation>> said, Func<NodeExplanation, bool> isLeftOut) =>
        said.Fault is { } fault
        ? [new Row(said.Member.Id, null, null, fault.Message, fault.Code)]
        : said.Value.Where(one => !isLeftOut(one)).Select(one => new Row(
            said.Member.Id, one.Reactor, one.Since, one.Text is "" ? "nothing: it is ticking" : one.Text,
            Values.Word(one.Reason)));
}
