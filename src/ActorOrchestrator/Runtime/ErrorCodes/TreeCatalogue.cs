using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Runtime.ErrorCodes;

/// <summary>Errors of watching, state and reactors.</summary>
internal static class TreeCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-WAT-2001",
            "Resyncing all keys.",
            "The history that the watch needs was compacted, a revision did not arrive, or a resync was requested.",
            "No action is needed: the difference is computed and nothing is lost. If it happens often, let etcd keep "
                + "more history."),
        new(
            "AO-WAT-2002",
            "The watch was closed.",
            "The client or the server has ended it.",
            "No action is needed: a new watch resumes where the last one ended."),
        new(
            "AO-WAT-2003",
            "Listing the keys had to restart.",
            "The revision was compacted while the keys were being listed.",
            "No action is needed if it happens once. Otherwise compact less often, or raise PageKeys."),
        new(
            "AO-WAT-2004",
            "The keys cannot be read.",
            "Compaction repeatedly overtakes the listing.",
            "Compact less often: keep the history for longer than one list takes, which the log shows."),
        new(
            "AO-WAT-2005",
            "The store has been replaced.",
            "The cluster id has changed: the address leads to another cluster now, or etcd was reinstalled.",
            "Check the address. The orchestrator starts over with what it finds."),
        new(
            "AO-WAT-2006",
            "The store has gone back in time.",
            "It was restored from a backup, and changes that were seen before are gone.",
            "Check what was lost. The orchestrator starts over with what it finds."),
        new(
            "AO-WAT-2007",
            "The watch is silent.",
            "The connection is dead, or the etcd member hangs or is cut off.",
            "No action is needed: the watch is reopened, then all keys are read again. If it persists, check that "
                + "member's health."),
        new(
            "AO-WAT-2010",
            "Keys differed from the store without a watch event.",
            "The server has lost events, which some versions do.",
            "They are repaired already. Upgrade etcd; its release notes name the versions."),
        new(
            "AO-WAT-2011",
            "The snapshot is far behind the store.",
            "More is written than this process can take, or its processor is busy.",
            "Look at revision.lag and tick.duration; give the process more CPU time, or split the prefix."),
        new(
            "AO-STA-2401",
            "A value cannot be read.",
            "It was written by another program or version, or is damaged.",
            "Correct or delete the key, or handle Lookup.Malformed in the reactor. Other keys are not affected."),
        new(
            "AO-STA-2403",
            "A view is broken.",
            "Its Apply threw twice, the second time when it was rebuilt.",
            "Repair the view; the exception is in the log. Other views and the snapshot work."),
        new(
            "AO-REA-2501",
            "A tick was slow.",
            "The reactor takes a long time to compute, or blocks, which it must not do.",
            "Move waiting out of the reactor, keep results in a view, or raise SlowTick."),
        new(
            "AO-REA-2502",
            "The reactor threw.",
            "The exception in the log shows where.",
            "Repair it. Nothing of the tick was committed, and a new reactor is called later."),
        new(
            "AO-REA-2503",
            "A reactor hangs.",
            "A tick, patch, Then, view, Dispose or migration step has not returned within TickBudget, or within "
                + "ResignDrain when the leader resigns. The process has given up its leadership or session, and fails "
                + "its liveness check until that code returns.",
            "Take a dump to see where, then restart the process. Move waiting out of the reactor, or raise "
                + "TickBudget."),
        new(
            "AO-REA-2504",
            "A tick returned too many groups.",
            "The reactor returned more than 10,000 groups. The first ones are taken; the others are rejected.",
            "No action is needed if the reactor returns the rest in the next tick. Otherwise return only what has to "
                + "change, the most urgent first."),
        new(
            "AO-REA-2505",
            "A group has no usable name.",
            "It is empty or too long, or two groups of one tick have the same name.",
            "Name groups after what they are about, such as order/17."),
        new(
            "AO-TRE-2701",
            "A reactor tree is restarting.",
            "One of its actors has failed; the exception is in the log.",
            "The tree restarts by itself. Report the exception: this should not happen."),
        new(
            "AO-TRE-2702",
            "A tree has failed too often.",
            "Its actors fail repeatedly.",
            "Look at the exceptions before it. Another member takes over as leader."),
        new(
            "AO-TRE-2703",
            "The stored keys are newer than this program.",
            "A newer version of the program has migrated them, or a newer release of ActorOrchestrator has written a "
                + "format that this one cannot read.",
            "Start the newer version; the old one must not write."),
        new(
            "AO-TRE-2704",
            "The stored keys are older than this program.",
            "Members of an older version still run, or the migration is under way. This process writes nothing.",
            "Let the update go on: the keys are migrated when the last older member has stopped."),
        new(
            "AO-TRE-2705",
            "The stored keys could not be migrated.",
            "A step of the migration threw, or its groups were refused.",
            "Correct the step that the log names, and start again: steps that are done are not repeated."),
        new(
            "AO-TRE-2706",
            "An actor of the application has ended.",
            "It threw, or stopped itself; Akka's own log line before it shows the exception.",
            "No action is needed if it happens once: it is started again."),
        new(
            "AO-TRE-2707",
            "An actor of the application has ended too often.",
            "It fails repeatedly; Akka's own log lines show the exceptions.",
            "Repair it, and restart the process: it stays off until then."),
        new(
            "AO-TRE-2708",
            "etcd refuses the compaction of its history.",
            "CompactionInterval is set, but this login may not compact. Newer releases of etcd need the role root.",
            "Remove CompactionInterval, and start etcd with --auto-compaction-retention instead."),
        new(
            "AO-TRE-2713",
            "etcd is growing, and its history is not compacted in time.",
            "etcd keeps every old value until it is compacted, and does not compact by default. At four fifths of its "
                + "quota, commands are refused.",
            "Start etcd with --auto-compaction-retention=5m, or less for large values. If you cannot change its "
                + "flags, set CompactionInterval, which needs the role root."),
    ];
}
