using System.CommandLine;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Api;

namespace ActorOrchestrator.Cli.Commands.Cluster;

/// <summary><c>ao dashboard</c>: the web page of a cluster that runs already, until Ctrl+C.</summary>
internal sealed class DashboardVerb : Verb
{
    private readonly Option<string?> _listen = Value<string?>(
        "--listen", "The address to listen on; 127.0.0.1:7070, or a free port, by default.", "ADDRESS:PORT");

    private readonly Option<bool> _commands = AllowCommands();
    private readonly WebOptions _web = new();
    private readonly ReferenceOptions _references = new();

    private readonly Option<string[]> _keys = new("--keys")
    {
        Description = "Also shows the keys under this prefix; can be repeated.",
        HelpName = "PREFIX",
    };

    private readonly Option<string?> _memberPath = Value<string?>(
        "--member-path", "The path at which your application's members map their dashboard, such as /ao.", "PATH");

    public DashboardVerb()
        : base(
            "dashboard", "Serves the dashboard of a running cluster until Ctrl+C.", "ao dashboard --allow-commands") =>
        Array.ForEach<Option>(
            [_listen, _commands, .. _web.All, _keys, _memberPath, .. _references.All], Add);

    /// <summary>The flag of all verbs that serve the page.</summary>
    public static Option<bool> AllowCommands() =>
        Flag("--allow-commands", "Allows changes through the dashboard and its API; read-only by default.");

    /// <summary>Says how to get the page, if this build has none.</summary>
    public static void TellOfAbsence(Call call)
    {
        if (PageRoutes.Absence is { } sentence)
        {
            call.Progress(sentence);
        }
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        DashboardSetting setting = Read(call);
        if (call.Settings.DryRun)
        {
            return call.Print(Report.One(("root", $"{setting.Root}"), ("etcd", $"{call.Settings.Endpoints}")));
        }

        await using IEtcdClient etcd = call.Connect();
        await using DashboardServer server = await DashboardServer.StartAsync(setting, etcd, call.Shell.Time, stop);
        call.Print(Report.One(
            ("dashboard", server.SignInLink), ("root", $"{setting.Root}"), ("etcd", $"{call.Settings.Endpoints}")));
        TellOfAbsence(call);
        await Task.Delay(Timeout.InfiniteTimeSpan, call.Shell.Time, stop)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return ExitCodes.Done;
    }

    private DashboardSetting Read(Call call)
    {
        try
        {
            return new DashboardSetting(call.Settings.Root)
            {
                Listen = call.Arguments.GetValue(_listen) is { } listen ? WebHosts.ParseListen(listen) : null,
                AllowsCommands = call.Arguments.GetValue(_commands),
                Security = _web.Read(call),
                References = ReferenceOptions.ProtectOwn(_references.Read(call), call),
                ShowsTasksAndFeeds = !call.Settings.IsRootGiven,
                KeyPrefixes = [.. call.Arguments.GetValue(_keys) ?? []],
                MemberPath = call.Arguments.GetValue(_memberPath) is { } path ? $"/{path.Trim('/')}" : null,
            };
        }
        catch (FormatException wrong)
        {
            throw CliException.Usage("AO-CLI-9003", wrong.Message, "For example `--listen 127.0.0.1:7070`.");
        }
    }
}
