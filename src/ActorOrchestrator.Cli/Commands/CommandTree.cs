using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using ActorOrchestrator.Cli.Commands.Cluster;
using ActorOrchestrator.Cli.Commands.Election;
using ActorOrchestrator.Cli.Commands.Endpoint;
using ActorOrchestrator.Cli.Commands.Entity;
using ActorOrchestrator.Cli.Commands.Feed;
using ActorOrchestrator.Cli.Commands.General;
using ActorOrchestrator.Cli.Commands.Inbox;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Commands.Kv;
using ActorOrchestrator.Cli.Commands.Leader;
using ActorOrchestrator.Cli.Commands.Lease;
using ActorOrchestrator.Cli.Commands.Member;
using ActorOrchestrator.Cli.Commands.Migration;
using ActorOrchestrator.Cli.Commands.Quarantine;
using ActorOrchestrator.Cli.Commands.Schedule;
using ActorOrchestrator.Cli.Commands.Secrets;
using ActorOrchestrator.Cli.Commands.Store;
using ActorOrchestrator.Cli.Commands.Tree;

namespace ActorOrchestrator.Cli.Commands;

/// <summary>All commands. <see cref="RootHelp"/> groups them by product.</summary>
internal static class CommandTree
{
    /// <summary>Makes the tree for one run.</summary>
    /// <param name="globals">The options of all commands.</param>
    /// <param name="width">Of the terminal that shows help; null if the output is not one.</param>
    public static RootCommand Create(GlobalOptions globals, int? width = null)
    {
        var root = new RootCommand("Inspects and controls ActorOrchestrator and etcd.")
        {
            new DevVerb(),
            new NodeVerb(),
            new EtcdVerb(),
            new DashboardVerb(),
            new StatusVerb(),
            new ExplainVerb(),
            new EventsVerb(),
            new Command("entity", "Lists, inspects, exports and deletes the entities of an application.")
            {
                new EntityList(), new EntityShow(), new EntityDelete(), new EntityErase(), new EntityExport(),
                new EntityImport(), new EntityForgetIds(),
            },
            JobVerb.Tree(),
            new Command("inbox", "The durable commands, reminders and dead letters of jobs and entities.")
            {
                new InboxList(), new InboxShow(), InboxRepair.Retry(), InboxRepair.Discard(), new InboxCancel(),
            },
            ScheduleVerb.Tree(),
            MigrationTree.Create(),
            FeedVerb.Tree(),
            new Command("leader", "Shows or changes the leader of the cluster.")
            {
                new LeaderShow(), new LeaderHistory(), new LeaderResign(), new LeaderEvict(), new LeaderCancelEvict(),
            },
            new Command("member", "Lists and drains the processes of the cluster.")
            {
                new MemberList(), new MemberShow(), new MemberDrain(), new MemberForget(), new MemberToken(),
            },
            new Command("tree", "Inspects, pauses and resumes reactors.")
            {
                TreeList.List(), TreeList.Show(), TreeCommand.Pause(), TreeCommand.Resume(), TreeCommand.Tick(),
                TreeCommand.Resync(),
            },
            new Command("quarantine", "Keys and groups that are quarantined because they keep failing.")
            {
                new QuarantineList(), new QuarantineRelease(),
            },
            new WatchVerb(),
            new Command("kv", "Keys and transactions.")
            {
                new KvGet(), new KvPut(), new KvDel { Aliases = { "delete" } }, new KvTxn(), new KvWatch(),
                new KvCompact(),
            },
            new Command("lease", "Leases: keys that expire unless they are kept alive.")
            {
                new LeaseGrant(), new LeaseRevoke(), new LeaseKeepAlive(), new LeaseShow(), new LeaseList(),
            },
            new Command("election", "Leader elections.")
            {
                new ElectionLeader(), new ElectionObserve(), new ElectionCampaign(),
            },
            new Command("endpoint", "Status and health of etcd endpoints.")
            {
                new Endpoint.EndpointStatus(), new EndpointHealth(), new EndpointHashKv(),
            },
            Store(),
            new Command("secret", "The cluster secret, which protects the store, the API and stored passwords.")
            {
                new SecretCreate { UsesSecret = false }, new SecretShow(), new SecretExport(),
            },
            new ErrorVerb { UsesSecret = false },
            new HelpVerb { UsesSecret = false },
            new CompletionVerb { UsesSecret = false },
            new VersionVerb { UsesSecret = false },
        };
        foreach (Option option in globals.All)
        {
            root.Add(option);
        }

        HelpOption help = root.Options.OfType<HelpOption>().Single();
        help.Action = new HelpWithExample((HelpAction)help.Action!, globals, width);
        return root;
    }

    private static Command Store() => new("store", "Members, disk space and backups of etcd.")
    {
        new Command("member", "The members of etcd.")
        {
            new StoreMemberList(), new StoreMemberAdd { Aliases = { "create" } },
            new StoreMemberRemove { Aliases = { "delete" } }, new StoreMemberUpdate(), new StoreMemberReplace(),
            new StoreMemberPromote(),
        },
        new Command("alarm", "Alarms raised by etcd members.")
        {
            new StoreAlarmList(), new StoreAlarmDisarm(),
        },
        new StoreDefrag(),
        new StoreReclaim(),
        new StoreRelease(),
        new StoreMoveLeader(),
        new Command("snapshot", "Backups of everything that is stored.")
        {
            new StoreSnapshotSave(), new StoreSnapshotStatus(), new StoreSnapshotRestore(), new StoreSnapshotExport(),
        },
        new Command("check", "Checks of etcd's performance and of data folders.")
        {
            new StoreCheckPerf(), new StoreCheckData(),
        },
        new StoreDumpWal(),
    };

    /// <summary>Ends the help of a verb with an example. What holds for all verbs is told by <c>ao --help</c>
    /// alone.</summary>
    private sealed class HelpWithExample(HelpAction inner, GlobalOptions globals, int? width)
        : SynchronousCommandLineAction
    {
        public override bool ClearsParseErrors => true;

        public override int Invoke(ParseResult parseResult)
        {
            if (parseResult.CommandResult.Command is RootCommand root)
            {
                parseResult.InvocationConfiguration.Output.Write(RootHelp.Of(root, width));
                return ExitCodes.Done;
            }

            foreach (Option option in globals.All)
            {
                option.Hidden = true;
            }

            // The parser sorts a command's names, which would put an alias before the name that the manual uses.
            foreach (Command named in parseResult.CommandResult.Command.Subcommands.Where(it => it.Aliases.Count > 0))
            {
                named.Description += $" Alias: {string.Join(", ", named.Aliases)}.";
                named.Aliases.Clear();
            }

            // What a verb takes besides its options is told at the end.
            parseResult.CommandResult.Command.TreatUnmatchedTokensAsErrors = true;
            int exit = inner.Invoke(parseResult);
            string end = parseResult.CommandResult.Command switch
            {
                EtcdVerb verb => $"Example:\n  {verb.Example}\n\n{EtcdVerb.Notes}",
                Verb verb => $"Example:\n  {verb.Example}\n\nRun ao --help for the global options.",
                _ => "Add --help to a command for its options and an example.",
            };
            parseResult.InvocationConfiguration.Output.WriteLine(end);
            return exit;
        }
    }
}
