using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Api.Catalogue;

/// <summary>Errors of watching, state and reactors.</summary>
internal static class TreeCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-WAT-2001",
            "All keys are read anew.",
            "The history that the watch needs was compacted, a revision did not come, or somebody asked for it.",
            "Nothing: the difference is worked out and nothing is lost. If it happens often, let etcd keep more "
                + "history."),
        new(
            "AO-WAT-2002",
            "The watch was closed.",
            "The client or the server has ended it.",
            "Nothing: another one is opened where the last one ended."),
        new(
            "AO-WAT-2003",
            "The list of keys had to begin anew.",
            "The revision at which it is read was compacted meanwhile.",
            "Nothing, if it happens once. Else compact less often, or let PageKeys grow."),
        new(
            "AO-WAT-2004",
            "The keys cannot be read.",
            "Compaction is faster than the list, time and again.",
            "Compact less often: keep the history for longer than one list takes, which the log tells."),
        new(
            "AO-WAT-2005",
            "This is another store than before.",
            "The cluster id has changed: the address leads to another cluster now, or etcd was set up anew.",
            "Check the address. The orchestrator begins anew with what it finds."),
        new(
            "AO-WAT-2006",
            "The store has gone back in time.",
            "It was restored from a backup, and changes that were seen before are gone.",
            "Check what was lost. The orchestrator begins anew with what it finds."),
        new(
            "AO-WAT-2007",
            "Nothing comes from the watch.",
            "The connection is dead, or the member of etcd hangs or is cut off.",
            "Nothing: the watch is opened anew, then all keys are read anew. If it lasts, look at that member's "
                + "health."),
        new(
            "AO-WAT-2010",
            "Keys were different from the store, although no event had told so.",
            "The server has lost events, which some versions do.",
            "They are repaired already. Upgrade etcd; its release notes name the versions."),
        new(
            "AO-WAT-2011",
            "The snapshot is far behind the store.",
            "More is written than this process can take, or its processor is busy.",
            "Look at revision.lag and tick.duration; give the process more time, or split the prefix."),
        new(
            "AO-STA-2401",
            "A value cannot be read.",
            "It was written by another program or version, or is damaged.",
            "Correct or delete the key, or handle Lookup.Malformed in the reactor. All other keys go on."),
        new(
            "AO-STA-2403",
            "A view is broken.",
            "Its Apply threw twice, the second time when it was built anew.",
            "Repair the view; the exception is in the log. Other views and the snapshot work."),
        new(
            "AO-REA-2501",
            "A tick was slow.",
            "The reactor computes for long, or waits for something, which it must not.",
            "Move waiting out of the reactor, keep results in a view, or raise SlowTick."),
        new(
            "AO-REA-2502",
            "The reactor threw.",
            "The exception in the log tells where.",
            "Repair it. Nothing of the tick was committed, and a new reactor is called later."),
        new(
            "AO-REA-2503",
            "A tick takes longer than it may.",
            "The reactor hangs or waits; it is never aborted.",
            "Take a dump to see where, then start the process anew. Let the reactor heed TickContext.Budget."),
        new(
            "AO-REA-2504",
            "A tick wants too many groups.",
            "The reactor answered more than 10,000 groups. The first ones are taken; the others are rejected.",
            "Nothing, if the reactor answers what is left in the next tick. Else answer only what has to change, the "
                + "most urgent first."),
        new(
            "AO-REA-2505",
            "A group has no usable name.",
            "It is empty or too long, or two groups of one tick are called the same.",
            "Name groups after what they are about, such as order/17."),
        new(
            "AO-TRE-2701",
            "A tree is built anew.",
            "One of its actors has failed; the exception is in the log.",
            "Nothing, if it happens once. Report the exception: this should not happen."),
        new(
            "AO-TRE-2702",
            "A tree has failed too often.",
            "Its actors fail again and again.",
            "Look at the exceptions before it. Another member leads meanwhile."),
        new(
            "AO-TRE-2703",
            "The stored keys are newer than this program.",
            "A newer version has migrated them, and this process is an old one.",
            "Start the newer version; the old one must not write."),
        new(
            "AO-TRE-2704",
            "The stored keys are older than this program.",
            "The leader has not migrated them yet, or still runs an older version.",
            "Wait for the leader, or let a member of this version lead."),
        new(
            "AO-TRE-2705",
            "The stored keys could not be migrated.",
            "A step of the migration threw, or its groups were refused.",
            "Correct the step that the log names, and start again: steps that are done are not repeated."),
        new(
            "AO-TRE-2706",
            "An actor of the application has ended.",
            "It threw, or stopped itself; Akka's own log line before it tells what it threw.",
            "Nothing, if it happens once: it is started again."),
        new(
            "AO-TRE-2707",
            "An actor of the application has ended too often.",
            "It fails again and again; Akka's own log lines tell what it threw.",
            "Repair it, and start the process anew: it stays off until then."),
    ];
}
