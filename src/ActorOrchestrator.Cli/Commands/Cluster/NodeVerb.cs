using System.CommandLine;
using System.Net.Sockets;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Nodes.Telemetry;
using ActorOrchestrator.Cli.Output;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Cli.Commands.Cluster;

/// <summary><c>ao node</c>: one member, until Ctrl+C.</summary>
internal sealed class NodeVerb : Verb
{
    private readonly Option<string?> _name =
        Value<string?>("--name", "The member's name; derived from the host and process by default.", "NAME");

    private readonly Option<string?> _listen = Value<string?>(
        "--listen", "The address of the member's HTTP API; a free port on 127.0.0.1 by default.", "ADDRESS:PORT");

    private readonly Option<string?> _advertise = Value<string?>(
        "--advertise", "The URL that clients use to reach this member; derived from --listen by default.", "URL");

    private readonly Option<string?> _roles = Value<string?>(
        "--roles", "Migration roles: an owner can be leader, a worker runs tasks; both by default.", "ROLE,…");

    private readonly Option<long> _capacity = Number("--capacity", "Maximum number of sources; 1 by default.");

    private readonly Option<string?> _data =
        Value<string?>("--data", "The folder for local files; ./ao-data by default.", "DIR");

    private readonly Option<string?> _with = Value<string?>(
        "--with",
        "The workloads to run: dm for migration tasks, cdc for changefeeds, or dm,cdc for both. jobs is a demo; "
        + "ao dev uses dm,jobs.",
        "dm|cdc|dm,cdc|jobs|dm,jobs");

    private readonly Option<bool> _dashboard =
        Flag("--dashboard", "Also serves the dashboard and the cluster-wide API at the same address.");

    private readonly Option<string?> _logFormat =
        Value<string?>("--log-format", "Log format; text by default.", "text|json");

    private readonly Option<bool> _commands = DashboardVerb.AllowCommands();
    private readonly WebOptions _web = new();
    private readonly Option<bool> _verbose = Flag("--verbose", "Also logs debug messages.");
    private readonly ReferenceOptions _references = new();

    public NodeVerb()
        : base("node", "Runs a cluster member until Ctrl+C.", "ao node --name n4")
    {
        Array.ForEach<Option>(
            [
                _name, _listen, _advertise, _roles, _capacity, _data, _with, _dashboard, _commands,
                .. _web.All, .. _references.All, _verbose, _logFormat,
            ],
            Add);
    }

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop) => RunAsync(Read(call), call, stop);

    /// <summary>Runs a member until Ctrl+C, and drains it.</summary>
    public static async Task<int> RunAsync(NodeSetting setting, Call call, CancellationToken stop)
    {
        foreach (string problem in NodeTelemetry.Problems(setting.Telemetry))
        {
            await call.Shell.Error.WriteLineAsync(UserText.Escape(problem), CancellationToken.None);
        }

        if (call.Settings.DryRun)
        {
            return call.Print(Report.One(("member", setting.Name), ("etcd", $"{call.Settings.Endpoints}")));
        }

        PrivateFiles.Begin();
        await using NodeHost node = await StartAsync(setting, call, stop);
        if (setting.Work is NodeWork.Counters || setting.HasCounters)
        {
            await CounterJobs.PutAsync(node.Services.GetRequiredService<IJobs<long>>(), stop);
        }

        if (setting.HasCounters)
        {
            await DemoAccountActor.StartPaymentsAsync(
                node.Services.GetRequiredService<IEntities<DemoBalance>>(), stop);
        }

        call.Print(Report.One(
            ("member", node.Name), ("address", node.Address), ("etcd", $"{call.Settings.Endpoints}")));
        if (setting.HasDashboard)
        {
            // What a member prints ends in logs, so it has no token.
            call.Progress($"The dashboard is at {node.Address}/");
            call.Progress($"To sign in, open the link from `ao member token --link {node.Address}`.");
            DashboardVerb.TellOfAbsence(call);
        }

        using (var either = CancellationTokenSource.CreateLinkedTokenSource(stop, node.Stopping))
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, call.Shell.Time, either.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        // The API answers until the work is handed over. Whoever was drained already answers at once.
        int drained = await node.DrainAsync();
        return Environment.ExitCode is not ExitCodes.Done and var failed ? failed // The orchestrator could not go on.
            : drained;
    }

    private static async Task<NodeHost> StartAsync(NodeSetting setting, Call call, CancellationToken stop)
    {
        try
        {
            return await NodeHost.StartAsync(
                setting with { References = ReferenceOptions.ProtectOwn(setting.References, call) }, call.Connect,
                call.Shell.Time, stop);
        }
        catch (OptionsValidationException wrong)
        {
            throw new CliException("AO-CLI-9110", exit: ExitCodes.Unreachable, details: [.. wrong.Failures]);
        }
        catch (SocketException taken)
        {
            throw new CliException(
                "AO-CLI-9110", $"The member cannot listen on {setting.Listen}: {taken.Message}.",
                "Choose another port with --listen, or omit it to get a free one.", ExitCodes.Unreachable);
        }
    }

    private NodeSetting Read(Call call)
    {
        ParseResult arguments = call.Arguments;
        var setting = new NodeSetting();
        try
        {
            (bool isMaster, bool isWorker) = Roles(arguments.GetValue(_roles));
            bool isBoth = arguments.GetValue(_with) is "dm,cdc" or "cdc,dm";
            NodeWork work = arguments.GetValue(_with) switch
            {
                null or "dm" or "dm,cdc" or "cdc,dm" or "dm,jobs" or "jobs,dm" => NodeWork.Migration,
                "cdc" => NodeWork.Capture,
                "jobs" => NodeWork.Counters,
                var other => throw new FormatException($"'{other}' is not dm, cdc, 'dm,cdc', jobs or 'dm,jobs'."),
            };
            if (work is NodeWork.Counters)
            {
                CounterJobs.RequireOwnRoot(call.Settings);
            }

            return setting with
            {
                Name = arguments.GetValue(_name) ?? setting.Name,
                Listen = arguments.GetValue(_listen) is { } listen ? WebHosts.ParseListen(listen) : setting.Listen,
                Advertise = arguments.GetValue(_advertise) is { } url ? WebHosts.ParseAdvertise(url) : null,
                Security = _web.Read(call),
                References = _references.Read(call),
                Work = work,
                HasCounters = arguments.GetValue(_with) is "dm,jobs" or "jobs,dm",
                Migration = work is NodeWork.Migration
                    ? MigrationRoot.Required(call.Settings.Root)
                    : setting.Migration, // The sample's keys have a place of their own.
                Feeds = isBoth ? FeedsBeside(call.Settings.Root)
                    : work is NodeWork.Capture ? CaptureRoot.Required(call.Settings)
                    : null,
                IsMaster = isMaster,
                IsWorker = isWorker,
                Capacity = arguments.GetResult(_capacity) is null ? 1
                    : arguments.GetValue(_capacity) is >= 1 and <= 1_000 and var capacity ? (int)capacity
                    : throw new FormatException("--capacity must be 1 to 1,000."),
                Data = arguments.GetValue(_data) ?? setting.Data,
                HasDashboard = arguments.GetValue(_dashboard),
                AllowsCommands = arguments.GetValue(_commands)
                    && (arguments.GetValue(_dashboard)
                        ? true
                        : throw new FormatException("--allow-commands needs --dashboard.")),
                IsVerbose = arguments.GetValue(_verbose),
                LogsJson = IsJson(arguments.GetValue(_logFormat)),
                Telemetry = call.Shell.VariablesOf("OTEL_").ToImmutableDictionary(StringComparer.Ordinal),
            };
        }
        catch (FormatException wrong)
        {
            throw CliException.Usage(
                "AO-CLI-9003", wrong.Message, "For example `--listen 127.0.0.1:7000 --roles owner,worker`.");
        }
    }

    private static FeedKeys FeedsBeside(KeyPrefix root) => MigrationRoot.Required(root).Cluster switch
    {
        ['-', ..] => throw new FormatException("The name of a cluster with feeds cannot begin with -."),
        var name => new FeedKeys(name),
    };

    private static bool IsJson(string? format) => format switch
    {
        null or "text" => false,
        "json" => true,
        _ => throw new FormatException($"--log-format is '{format}'. Allowed: text, json."),
    };

    private static (bool IsMaster, bool IsWorker) Roles(string? text)
    {
        string[] roles = (text ?? "owner,worker").Split(',', StringSplitOptions.TrimEntries);
        return Array.Find(roles, role => role is not ("owner" or "worker")) is { } other
            ? throw new FormatException($"Unknown role '{other}'. Allowed: owner, worker.")
            : (roles.Contains("owner", StringComparer.Ordinal), roles.Contains("worker", StringComparer.Ordinal));
    }
}
