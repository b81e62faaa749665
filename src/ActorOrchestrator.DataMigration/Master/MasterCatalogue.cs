namespace ActorOrchestrator.DataMigration.Master;

/// <summary>Errors of masters.</summary>
internal static class MasterCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-MST-4301",
            "No leader handled the command.",
            "The migration cluster has no leader, or the command was sent to the wrong cluster.",
            "Retry in a few seconds if the members have just started. Otherwise start one with `ao dev` or `ao node`, "
                + "or name the cluster with --cluster."),
        new(
            "AO-MST-4303",
            "A command was withdrawn.",
            "The caller stopped waiting or exited. No part of the command was applied.",
            "Retry with a longer --timeout."),
        new(
            "AO-MST-4304",
            "The leader cannot work, and is resigning in favor of another member.",
            "For longer than StartTimeout the store was full, did not answer, or did not allow it to write.",
            "Run `ao store alarm list`, and check the permissions of the member's user in etcd."),
        new(
            "AO-MST-4305",
            "A component of the leader has failed.",
            "It hit an unexpected error. The other components keep running, and this one keeps being retried.",
            "Check the leader's log, and report it. `ao leader resign` lets another member try."),
        new(
            "AO-MST-4306",
            "Too many commands are waiting for the leader.",
            "Commands arrive faster than the leader can handle them.",
            "Send fewer at once, and retry this one."),
        new(
            "AO-MST-4307",
            "The leader does not recognize a command.",
            "It is older than the client.",
            "Update all members of the cluster."),
        new(
            "AO-MST-4320",
            "The last verification found differences between a task's source and target.",
            "Another client has written to the target, or the task has skipped a change.",
            "Run `ao task verify NAME --repair`. The alert ends when a comparison finds those tables equal."),
        new(
            "AO-MST-4321",
            "A task's lag exceeds half of its source's binlog retention.",
            "The task is paused, fails, or is slower than the source. After a purge it needs a new full copy.",
            "Resume or repair the task, or raise binlog_expire_logs_seconds (on RDS: binlog retention hours)."),
        new(
            "AO-MST-4330",
            "A wait for a task has timed out.",
            "The task is slow, is retrying or has no worker, or a cutover's source is not read-only yet.",
            "The message says what is missing. Check the task's status, or wait again with a longer timeout."),
        new(
            "AO-MST-4331",
            "A wait has ended because the task is paused.",
            "The task or its relay was paused, or its source is disabled.",
            "Resume the task, and wait again."),
    ];
}
