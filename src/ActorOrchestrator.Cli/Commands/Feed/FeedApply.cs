using System.CommandLine;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Commands;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Feed;

/// <summary><c>ao feed apply</c>.</summary>
internal sealed class FeedApply : FeedVerb
{
    private static readonly TimeSpan RoutesTimeout = TimeSpan.FromSeconds(5);

    private readonly Argument<string[]> _files =
        new("FILE") { Description = "The feed files.", Arity = ArgumentArity.OneOrMore };

    private readonly Option<bool> _wait = Flag("--wait", "Waits until each feed is running, up to --timeout.");

    public FeedApply()
        : base("apply", "Creates feeds, or updates them after showing the differences.", "ao feed apply shop.yaml")
    {
        Aliases.Add("create");
        Add(_files);
        Add(_wait);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, FeedKeys keys, CancellationToken stop)
    {
        ImmutableArray<FeedDefinition> feeds = Load(call, call.Arguments.GetRequiredValue(_files));
        await using IEtcdClient etcd = call.Connect();
        var client = new FeedClient(etcd, keys.Cluster, call.Shell.Time);
        List<(FeedDefinition Feed, bool IsNew, Row[] Changes)> plans = [];
        foreach (FeedDefinition feed in feeds)
        {
            JsonElement? old = await client.SpecAsync(feed.Name, stop);
            plans.Add((feed, old is null, [.. Difference(feed.Name, old, JsonElement.Parse(feed.Json))]));
        }

        if (plans.Count(plan => plan.IsNew) is > 0 and var added)
        {
            FeedEdits.RequireRoomFor((await client.ListAsync(stop)).Length + added);
        }

        foreach ((FeedDefinition feed, _, _) in plans.Where(plan => plan.Changes is not []))
        {
            await ShowRoutesAsync(call, keys, client, feed, stop);
        }

        var preview = new Report(
            ["feed", "field", new("old", IsLong: true), new("new", IsLong: true)],
                [.. plans.SelectMany(plan => plan.Changes)]);
        if ((call.Settings.DryRun || plans.Exists(plan => plan is { IsNew: false, Changes: not [] }))
            && !await call.ConfirmAsync(preview, stop))
        {
            return ExitCodes.Done;
        }

        await ApplyAsync(call, client, plans.Select(plan => (plan.Feed, plan.IsNew)), stop);
        if (call.Arguments.GetValue(_wait))
        {
            ImmutableArray<string> names = [.. feeds.Select(feed => feed.Name)];
            await FeedWaiting.RunAsync(call, (report, token) => client.WaitForAllAsync(names, report, token), stop);
        }

        return ExitCodes.Done;
    }

    /// <summary>Each feed has a transaction of its own, so a failure must not hide those that were applied before it.
    /// </summary>
    private static async Task ApplyAsync(
        Call call, FeedClient client, IEnumerable<(FeedDefinition Feed, bool IsNew)> plans, CancellationToken stop)
    {
        List<Row> results = [];
        foreach ((FeedDefinition feed, bool isNew) in plans)
        {
            try
            {
                bool isChanged = await client.ApplyAsync(feed, stop);
                results.Add(new Row(feed.Name, !isChanged ? "unchanged" : isNew ? "created" : "changed"));
            }
            catch (Exception failure) when (results.Count > 0 && failure is FeedException or EtcdException)
            {
                call.Print(new Report(["feed", "result"], [.. results]));
                if (failure is EtcdException)
                {
                    throw;
                }

                // The catalogue would say that nothing was changed.
                throw new CliException(Fault.Of(failure) with
                {
                    Workaround = $"The listed feeds are applied. Repeat the command for {feed.Name} and the rest.",
                });
            }
        }

        call.Print(new Report(["feed", "result"], [.. results]) { Note = "`ao feed list` shows their status." });
    }

    /// <summary>The source and its secrets need only be within reach of the captures, so this refuses only an end
    /// that is known to break the TLS policy, and a rule that is known to stop a feed that has started.</summary>
    private static async Task ShowRoutesAsync(
        Call call, FeedKeys keys, FeedClient client, FeedDefinition feed, CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(RoutesTimeout, call.Shell.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        Finding? sinkRefusal = feed.Unresolved().Sink.TlsRefusal;
        ImmutableArray<Finding> found = [];
        try
        {
            found = await ProbeAsync(call, keys, feed, async probe =>
            {
                sinkRefusal = probe.Spec.Sink.TlsRefusal;
                TableRoutes routes = await probe.RoutesAsync(either.Token);
                Tell(routes.Lines.Concat(routes.Warnings.Select(warning => $"Warning: {warning}")));
                return await probe.CheckSourceAsync(either.Token);
            });
        }
        catch (FeedException failure) when (failure.Finding.IsTlsRefusal)
        {
            found = [failure.Finding];
        }
        catch (Exception failure) when (failure is FeedException or OperationCanceledException
            && !stop.IsCancellationRequested)
        {
            // The file was read already, so details are about secrets that only the captures may have.
            string why = failure is FeedException known
                ? string.Join(' ', known.Details.DefaultIfEmpty(known.Reason))
                : "The source has not answered in time.";
            Tell([$"The rules of {feed.Name} were not compared with its source. {why}"]);
        }

        IEnumerable<Finding> shown = found.Append(sinkRefusal).OfType<Finding>()
            .Where(one => one.IsTlsRefusal || one.IsUnmatchedRule || one.Code is StartPosition.Code);
        Finding[] refused = await client.FindRefusedRulesAsync(feed, found, stop) ?? [];
        Require(call, feed, shown.ToLookup(one => !one.IsTlsRefusal && !refused.Contains(one)));

        void Tell(IEnumerable<string> lines)
        {
            foreach (string line in lines)
            {
                call.Shell.Error.WriteLine(UserText.Escape(line));
            }
        }
    }

    private static IEnumerable<Row> Difference(string feed, JsonElement? old, JsonElement wanted)
    {
        Dictionary<string, string> before =
            old is { } stored ? new(Flat("", stored), StringComparer.Ordinal) : [with(StringComparer.Ordinal)];
        Dictionary<string, string> after = new(Flat("", wanted), StringComparer.Ordinal);
        return from field in after.Keys.Union(before.Keys, StringComparer.Ordinal)
               where !string.Equals(
                   before.GetValueOrDefault(field), after.GetValueOrDefault(field), StringComparison.Ordinal)
               select new Row(feed, field, before.GetValueOrDefault(field), after.GetValueOrDefault(field));
    }

    private static IEnumerable<KeyValuePair<string, string>> Flat(string path, JsonElement value) =>
        value.ValueKind is JsonValueKind.Object
            ? value.EnumerateObject()
                .SelectMany(field => Flat(path is "" ? field.Name : $"{path}/{field.Name}", field.Value))
            : [KeyValuePair.Create(path, $"{value}")];
}
