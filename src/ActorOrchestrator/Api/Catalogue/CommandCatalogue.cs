using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Api.Catalogue;

/// <summary>Errors of what users configure and ask.</summary>
internal static class CommandCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-CFG-0001",
            "An option has a value that is not allowed.",
            "It is out of its bounds, has no unit, or does not fit another option; the message names the value, its "
                + "place and the bounds.",
            "Set what the message says; all errors of the configuration are in it at once."),
        new(
            "AO-CFG-0002",
            "There is no such key.",
            "It is misspelt, or stands at the wrong level of the file.",
            "Take the key that the message suggests; hocon/reference.conf has all of them."),
        new(
            "AO-CFG-0003",
            "A prefix or a path of keys is malformed.",
            "It does not begin with a slash, has an empty segment, or ends where a name is missing.",
            "Write it as the message shows, such as /orders/."),
        new(
            "AO-CFG-0004",
            "A reactor's prefix lies in the part that belongs to the orchestrator.",
            "Below each prefix, the path __ao__ holds markers, members and candidates.",
            "Use another prefix, or set ReservedPath if the name is taken."),
        new(
            "AO-CFG-0005",
            "A name is used twice.",
            "Two reactors of one orchestrator, or two orchestrators of one process, are called the same; metrics, "
                + "logs and commands could not tell them apart.",
            "Give one of them another name."),
        new(
            "AO-CFG-0006",
            "Two templates of keys overlap.",
            "A key could belong to two families of a schema, and would be read as both.",
            "Change one of the templates so that a segment of it is different."),
        new(
            "AO-CFG-0007",
            "A configuration file cannot be read.",
            "It does not exist, or is no HOCON as Akka.NET reads it: there are no includes, no optional "
                + "substitutions and no environment variables in it.",
            "Correct the place that the message names; relative paths begin at the current folder, then at that of "
                + "the program."),
        new(
            "AO-CFG-0008",
            "No etcd is chosen.",
            "Neither UseEtcd was called, nor does the container have an IEtcdClient.",
            "Type o.UseEtcd(\"http://127.0.0.1:2379\"), or o.UseEmbeddedEtcd()."),
        new(
            "AO-CFG-0009",
            "A reactor cannot be made.",
            "Its constructor needs a service that the container does not have.",
            "Add the service that the message names, such as services.AddSingleton<IPrices, Prices>()."),
        new(
            "AO-ORC-0101",
            "This process does not lead.",
            "Submissions and inputs for an owner's reactor are taken by the leader alone; the leadership may have "
                + "moved a moment ago.",
            "Ask the leader; GetLeader and the events name it. Inputs are forwarded after o.AddInput."),
        new(
            "AO-ORC-0102",
            "Too much is waiting already.",
            "More was sent than the reactor or etcd can take, so that the queue has reached its limit.",
            "Send less at once, and repeat when something is done."),
        new(
            "AO-ORC-0103",
            "This process hands its work over.",
            "It is being stopped or drained, and takes nothing new.",
            "Ask another member."),
        new(
            "AO-ORC-0104",
            "There is no such reactor.",
            "The name is misspelt, or none was given although there are several.",
            "Name one of those that the message lists."),
        new(
            "AO-ORC-0105",
            "The orchestrator has not answered in time.",
            "Its host is overloaded or stopping, or what was asked takes longer than AskTimeout.",
            "Look at the events or the status before repeating: what was asked may have happened."),
        new(
            "AO-ORC-0106",
            "The reactor is not ready.",
            "It has not read its keys yet, or is being built anew.",
            "Repeat in a moment; Explain says what it waits for."),
        new(
            "AO-ORC-0107",
            "This process never leads.",
            "Its leadership is waited for, but none of its reactors runs in the leader, so it does not stand in the "
                + "election.",
            "Type o.AddReactor<MyReactor>(prefix), without ReactorScope.Member or Standalone, for one reactor."),
        new(
            "AO-ORC-0108",
            "A key was changed by others each time.",
            "An update was computed from a value that was not the newest any more when it reached the leader, 20 times "
                + "in a row.",
            "Try again; if it happens often, give each writer a key of its own."),
        new(
            "AO-ORC-0109",
            "No leader has taken a write in time.",
            "Nobody leads, or the leader is busy. The write was withdrawn, and nothing has changed.",
            "Try again. Raise AskTimeout above twice the SessionTtl if writes should outlast the death of a leader."),
        new(
            "AO-ORC-0110",
            "An input cannot be forwarded to the leader.",
            "Its codec threw, it is larger than 256 KiB, or the leader has no codec of that name.",
            "Call AddInput with the same name and codec on every member. Store large data in keys."),
    ];
}
