using System.Text.RegularExpressions;

namespace ActorOrchestrator.Architecture.Tests.Rules;

/// <summary>A3: who may know Akka, and what the pure part does without.</summary>
internal static partial class KnowledgeOfAkka
{
    public static IEnumerable<string> Violations(SourceFile source)
    {
        Role role = RoleOf(source);
        if (role is Role.Pure or Role.Service && source.Lines.Any(line => UsingAkka.IsMatch(line)))
        {
            yield return $"{source.Path}: only actors, protocols and wiring know Akka.";
        }

        IEnumerable<Match> impure = source.Lines.SelectMany(line => Impure.Matches(WithoutComment(line)));
        foreach (Match match in role is Role.Pure ? impure : [])
        {
            yield return $"{source.Path}: no {match.Value} in the pure part; an actor or a service does that.";
        }
    }

    private static Role RoleOf(SourceFile source) => source switch
    {
        { Name: var name } when ActorOrProtocol.IsMatch(name) => Role.Actor,
        { Name: "Program.cs" } => Role.Wiring,
        // The tests that a template makes use Akka's TestKit.
        { Name: var name } when name.EndsWith("ActorTests.cs", StringComparison.Ordinal) => Role.Wiring,
        { Path: var path } when Wires.IsMatch(path) => Role.Wiring,
        // A hosted service is the edge, where asking is allowed.
        _ when source.Says(": BackgroundService") || source.Says(": IHostedService") => Role.Wiring,
        { Name: var name } when InterfaceOrLog.IsMatch(name) => Role.Service,
        { Path: var path } when DoesIo.IsMatch(path) && !Decides.IsMatch(path) => Role.Service,
        // Where nobody knows Akka, I/O is the work; the decisions are in files of their own.
        { Path: var path } when StandsAlone.IsMatch(path) && !Decides.IsMatch(path) => Role.Service,
        _ => Role.Pure,
    };

    private static string WithoutComment(string line) =>
        line.IndexOf("//", StringComparison.Ordinal) is >= 0 and var at ? line[..at] : line;

    private enum Role
    {
        Actor,
        Wiring,
        Service,
        Pure,
    }

    [GeneratedRegex(@"^\s*(global )?using (static )?(\w+ = )?Akka\b", RegexOptions.ExplicitCapture)]
    private static partial Regex UsingAkka { get; }

    // Beside hosting: where the core meets the application's own actors and tasks, and what Akka loads by its name.
    [GeneratedRegex(
        @"/Hosting/(?!Root/)|^src/ActorOrchestrator/(Configuration|Activations/Actors)/"
            + @"|/(TicklessScheduler|ReactorDispatcher|JobRefs|JobsOfKind)\.cs$"
            + @"|/(IOrchestrator|OrchestratorOptions\.Adding|EventHub|LeadershipBoard)\.cs$"
            + @"|/Activations/(JobKind|JobOptions)\.cs$|/I(Entities|Jobs)\.cs$"
            + @"|\.Cluster/\w+/(Etcd(Lease|Arbiter|Discovery|Formation)|OwnerSerializer)\.cs$",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Wires { get; }

    // Migrations have tasks of their own: only a type is meant.
    [GeneratedRegex(
        @"\b(async|await|ValueTask|ILogger)\b|\bTask(?=<| \w+\()", RegexOptions.ExplicitCapture)]
    private static partial Regex Impure { get; }

    // ActorMessages.cs has the markers by which pure parts say what Akka is to do with a message.
    [GeneratedRegex(@"(Actor(\.\w+)?|Protocol)\.cs$|^Actor[A-Z]\w+\.cs$", RegexOptions.ExplicitCapture)]
    private static partial Regex ActorOrProtocol { get; }

    // Of the tool, what is written is decided by pure code; the rest talks to servers and people.
    [GeneratedRegex(
        @"^(src/ActorOrchestrator\.(Etcd|DotnetEtcd|Testing|Templates|Cli/(?!Output/|Grammar/|Top/)"
        + @"|MySql/(?!Schemas/|Patterns/)|DataMigration\.MySql/"
        + @"|(Dashboard|Web)/(Api|Reading|Streaming)/"
        + @"|ChangeCapture(\.Kafka|/(Sources|Sinks|Handlers|Running))/"
        + "|DataMigration/(Connectors|Workers/(EventLog|Downstream|Running))/)|samples/)",
        RegexOptions.ExplicitCapture)]
    private static partial Regex StandsAlone { get; }

    // The folders that talk to etcd in packages with actors, and three older files that lie in pure folders.
    [GeneratedRegex(
        @"^src/ActorOrchestrator(/(Campaign|Commits|Activations|Inboxes|Messaging|Jobs|Schedules|Monitoring|Hosting)/"
            + @"|/Entities/|/Context/(?!Options/)|/Reactors/(\w+/|ReactorService|ReactorInstance|Watchdog)"
            + @"|\.(DataMigration|ChangeCapture)/Commands/"
            + @"|\.Cluster/(Discovering|Downing|Forming|Leasing|Owning)/"
            + @"|/Keys/Snapshots/Snapshot\.Client\.cs|\.Cluster/SharedClient\.cs"
            + @"|\.DataMigration/Workers/RunnerClient\.cs)",
        RegexOptions.ExplicitCapture)]
    private static partial Regex DoesIo { get; }

    // What stays pure in a folder that does I/O. The core's loops also run in the simulation, which has no threads.
    [GeneratedRegex(
        @"((Plan|State|Clock|Position|Schedule|Requests|Endpoints|Backoff|Window|Buffer)\.cs$)|/Hpack/|/Model/Store/"
            + @"|^src/ActorOrchestrator/.*(/Decisions/|Loop(\.\w+)?\.cs$)|/Downing/Split\.cs$",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Decides { get; }

    [GeneratedRegex(@"^I[A-Z]\w+\.cs$|\.Log\.cs$", RegexOptions.ExplicitCapture)]
    private static partial Regex InterfaceOrLog { get; }
}
