using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Runtime.ErrorCodes;

/// <summary>Errors of what users configure and ask.</summary>
internal static class CommandCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-CFG-0001",
            "An option has a value that is not allowed.",
            "It is out of range, has no unit, or does not fit another option; the message names the value, where it "
                + "was set, and the allowed range.",
            "Correct the values that the message names; it lists all configuration errors at once."),
        new(
            "AO-CFG-0002",
            "There is no such key.",
            "It is misspelt, or is at the wrong level of the file.",
            "Use the key that the message suggests; hocon/reference.conf has all of them."),
        new(
            "AO-CFG-0003",
            "A prefix or a path of keys is malformed.",
            "It does not begin with a slash, has an empty segment, or ends where a name is missing.",
            "Write it as the message shows, such as /orders/."),
        new(
            "AO-CFG-0004",
            "A reactor's prefix is inside the orchestrator's reserved path.",
            "Below each prefix, the path __ao__ holds markers, members and candidates.",
            "Use another prefix, or set Advanced.ReservedPath if the name is taken."),
        new(
            "AO-CFG-0005",
            "A name is used twice.",
            "Two reactors, actors or inputs of one orchestrator, or two orchestrators of one process, have the same "
                + "name; metrics, logs and commands could not tell them apart.",
            "Give one of them another name."),
        new(
            "AO-CFG-0006",
            "Two key templates overlap.",
            "A key could belong to two families of a schema, and would be read as both.",
            "Change one of the templates so that a segment of it is different."),
        new(
            "AO-CFG-0007",
            "A configuration file cannot be read.",
            "It does not exist, or is not HOCON as Akka.NET reads it: includes, optional substitutions and "
                + "environment variables are not supported.",
            "Correct what the message names. Relative paths are resolved from the current folder, then from the "
                + "program's folder."),
        new(
            "AO-CFG-0008",
            "No etcd is chosen.",
            "UseEtcd was not called, and the container has no IEtcdClient.",
            "Call o.UseConfiguredEtcd(), o.UseEtcd(\"http://127.0.0.1:2379\"), or o.UseEmbeddedEtcd()."),
        new(
            "AO-CFG-0009",
            "A reactor cannot be created.",
            "Its constructor needs a service that the container does not have.",
            "Add the service that the message names, such as services.AddSingleton<IPrices, Prices>()."),
        new(
            "AO-ORC-0101",
            "This process is not the leader.",
            "Submissions and inputs for an owner's reactor are accepted only by the leader; the leadership may have "
                + "moved a moment ago.",
            "Ask the leader; GetLeader and the events name it. Inputs are forwarded after o.AddInput."),
        new(
            "AO-ORC-0102",
            "The queue is full.",
            "More was sent than the reactor or etcd can take, so that the queue has reached its limit.",
            "Send less at once, and retry when earlier requests have completed."),
        new(
            "AO-ORC-0103",
            "This process is handing over its work.",
            "It is being stopped or drained, and accepts no new work.",
            "Ask another member."),
        new(
            "AO-ORC-0104",
            "There is no such reactor.",
            "The name is misspelt, or none was given although there are several.",
            "Name one of those that the message lists."),
        new(
            "AO-ORC-0105",
            "The orchestrator did not answer in time.",
            "Its host is overloaded or stopping, or the command takes longer than AskTimeout.",
            "Check the events or the status before retrying: the command may have taken effect."),
        new(
            "AO-ORC-0106",
            "The reactor is not ready.",
            "It has not read its keys yet, or is being rebuilt.",
            "Retry in a moment; Explain says what it waits for."),
        new(
            "AO-ORC-0107",
            "This process never leads.",
            "The program waits for leadership, but none of its reactors runs in the leader, so it does not take part "
                + "in the election.",
            "Call o.AddReactor<MyReactor>(prefix), without ReactorScope.Member or Unfenced, for one reactor."),
        new(
            "AO-ORC-0108",
            "An update conflicted with other writers on every attempt.",
            "An update was computed from a value that was out of date when it reached the leader, 20 times in a row.",
            "Try again; if it happens often, give each writer a key of its own."),
        new(
            "AO-ORC-0109",
            "No leader took a write or an input in time.",
            "There is no leader, or it is busy. The request was withdrawn, and nothing has changed.",
            "Try again. For writes to outlast the death of a leader, leave AskTimeout unset, or set it above twice "
                + "the SessionTtl."),
        new(
            "AO-ORC-0110",
            "An input cannot be forwarded to the leader.",
            "Its codec threw, it is larger than 256 KiB, or the leader has no codec of that name.",
            "Call AddInput with the same name and codec on every member. Store large data in keys."),
        new(
            "AO-ORC-0111",
            "Tasks and feeds are held because etcd was restored from a backup.",
            "Every command given since the backup may have been undone: a task that was stopped or cut over is back, "
            + "and a feed has its old definition and checkpoint.",
            "List them with `ao store release --dry-run`, and repeat the commands that were given since the backup. "
            + "Then run `ao store release`, or call FeedClient.ReleaseAfterRestoreAsync."),
        new(
            "AO-ORC-0112",
            "Some alerts cannot be computed or read.",
            "A stored value has an unexpected format, or the leader runs a later release.",
            "Look for the exception in the leader's log. Upgrade all members to the same release."),
        new(
            "AO-ORC-0113",
            "etcd has less redundancy than its members suggest.",
            "A member was added but has never started, or a learner was never promoted.",
            "Run `ao store member list`. Start or promote that member, or remove it."),
        new(
            "AO-ORC-0114",
            "A certificate for etcd expires within 14 days, or has expired.",
            "Nobody has renewed it. Open connections keep working, so the failure may show only at the next restart.",
            "Replace the certificate's files. They are used for the next connection, without a restart."),
    ];
}
