using System.CommandLine;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.Cli.Commands.Cluster;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Cli.Commands.Feed;

/// <summary><c>ao feed run</c>: feeds, their capture and their etcd in one process.</summary>
internal sealed class FeedRun : FeedVerb
{
    private readonly Argument<string[]> _files =
        new("FILE") { Description = "The feed files.", Arity = ArgumentArity.OneOrMore };

    private readonly Option<string?> _name =
        Value<string?>("--name", "The name of the capture. Defaults to the host name and process id.", "NAME");

    public FeedRun()
        : base("run", "Runs feeds until Ctrl+C. Uses an embedded etcd in ./.ao unless --endpoints is set.",
            "ao feed run shop.yaml")
    {
        Add(_files);
        Add(_name);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, FeedKeys keys, CancellationToken stop)
    {
        ImmutableArray<FeedDefinition> feeds = Load(call, call.Arguments.GetRequiredValue(_files));
        if (call.Settings.DryRun)
        {
            return call.Print(new Report(["feed"], [.. feeds.Select(feed => new Row(feed.Name))]));
        }

        if (call.Settings.AreEndpointsGiven)
        {
            return await RunAsync(call, keys, feeds, stop);
        }

        PrivateFiles.Begin();
        var options = new EtcdServerOptions
        {
            DataDir = Path.Combine(call.Shell.Folder, DevFolder.Name, "etcd"),
            Secret = call.Settings.Secret,
            AutoCompactionMode = AutoCompactionMode.Revision,
            AutoCompactionRetention = Limits.FeedRevisions,
        };
        await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(options, stop);
        DevFolder.WriteEndpoints(call.Shell.Folder, server.Address!);
        try
        {
            return await RunAsync(
                new Call(call.Arguments, call.Settings with { Endpoints = server.Address! }, call.Shell), keys, feeds,
                    stop);
        }
        catch (EtcdException failed)
        {
            throw new CliException(Fault.Of(failed).AskedAtOwnEtcd());
        }
        finally
        {
            DevFolder.Clear(call.Shell.Folder);
        }
    }

    private async Task<int> RunAsync(
        Call call, FeedKeys keys, ImmutableArray<FeedDefinition> feeds, CancellationToken stop)
    {
        await using (IEtcdClient etcd = call.Connect())
        {
            var client = new FeedClient(etcd, keys.Cluster, call.Shell.Time);

            // An end that is away is no reason not to start: the feed waits for it.
            foreach (FeedDefinition feed in feeds)
            {
                Require(call, feed, await ProbeAsync(
                    call, keys, feed, probe => probe.JudgeAsync(client, feed, mayBeAway: true, stop)));
            }

            foreach (FeedDefinition feed in feeds)
            {
                await client.ApplyAsync(feed, stop);
            }
        }

        var setting = new NodeSetting
        {
            Name = call.Arguments.GetValue(_name) ?? "",
            Work = NodeWork.Capture,
            Feeds = keys,
            Security = WebSecurity.Of(call.Settings),
            IsMissed = call.Arguments.GetValue(_name) is not null,
            Telemetry = call.Shell.VariablesOf("OTEL_").ToImmutableDictionary(StringComparer.Ordinal),
        };
        return await NodeVerb.RunAsync(setting, call, stop);
    }
}
