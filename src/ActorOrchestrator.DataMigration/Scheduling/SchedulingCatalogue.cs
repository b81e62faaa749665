namespace ActorOrchestrator.DataMigration.Scheduling;

/// <summary>Errors of scheduling.</summary>
internal static class SchedulingCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-SCH-4003",
            "A worker of this name is online at a different address.",
            "Two processes use one name.",
            "Choose another name, or stop the other process."),
        new(
            "AO-SCH-4004",
            "There is no such worker.",
            "The name is misspelled, or the worker has never joined this cluster.",
            "`ao dm worker list` shows all workers."),
        new(
            "AO-SCH-4005",
            "The worker is online.",
            "Only offline workers can be removed.",
            "Stop its process, wait until it is offline, then remove it."),
        new(
            "AO-SCH-4006",
            "The worker cannot take the source.",
            "It is offline, or its capacity is in use.",
            "Choose a worker with room; `ao dm placement explain` shows them."),
        new(
            "AO-SCH-4007",
            "The source already exists.",
            "A source with this id was added before.",
            "Use `ao dm source update` to change it, or choose another id."),
        new(
            "AO-SCH-4008",
            "There is no such source.",
            "The id is misspelled, or the source was removed.",
            "`ao dm source list` shows all sources."),
        new(
            "AO-SCH-4009",
            "Some of the task's sources have no worker.",
            "A task starts only on sources that are served.",
            "`ao dm placement explain` says why a source is not served. Then start the task again."),
        new(
            "AO-SCH-4010",
            "The source has subtasks.",
            "A source can be removed only when no task uses it.",
            "Stop the tasks that the message names, or stop them on this source alone."),
        new(
            "AO-SCH-4011",
            "A relay cannot be set to this stage.",
            "A relay can only be set to running or paused.",
            "Use `ao dm relay pause` or `ao dm relay resume`."),
        new(
            "AO-SCH-4012",
            "Some of the sources do not exist.",
            "One of several ids is misspelled; no relay was changed.",
            "`ao dm source list` shows all sources."),
        new(
            "AO-SCH-4014",
            "The task already runs on these sources.",
            "A task is started once on each source.",
            "Use `ao dm task update` to change it, or stop it first."),
        new(
            "AO-SCH-4015",
            "A task cannot be set to this stage.",
            "A task can only be set to running, paused or stopped.",
            "Use `ao dm task pause`, `resume` or `stop`."),
        new(
            "AO-SCH-4016",
            "There is no such task.",
            "The name is misspelled, or the task was stopped.",
            "`ao dm task list` shows all tasks."),
        new(
            "AO-SCH-4017",
            "The task has no subtask on some of the sources.",
            "One of several ids is misspelled, or the task was stopped there; nothing was changed.",
            "`ao dm status` shows the sources of a task."),
        new(
            "AO-SCH-4018",
            "There is no such task to update.",
            "The name in the file is misspelled, or the task was never started.",
            "Start it with `ao dm task start`."),
        new(
            "AO-SCH-4019",
            "A task of the source is not in unit sync.",
            "Its dump files are on the worker's disk, so the source has to stay until they are loaded.",
            "Wait until `ao dm status` shows sync, then transfer the source."),
        new(
            "AO-SCH-4020",
            "The worker relays another source.",
            "A worker relays one source at most.",
            "Stop that relay first, or choose another worker."),
        new(
            "AO-SCH-4021",
            "The worker serves another source.",
            "A worker that serves a source can relay nothing else.",
            "Choose a free worker, or the one that serves the source."),
        new(
            "AO-SCH-4022",
            "The worker relays a different source from the one to stop.",
            "The command's worker and source do not match.",
            "`ao dm source show` lists the workers that relay a source."),
        new(
            "AO-SCH-4023",
            "Workers relay the source by explicit request.",
            "A source can be removed only when no worker relays it.",
            "Stop the relay on the workers that the message names."),
        new(
            "AO-SCH-4024",
            "An operation is in progress on the same source, worker or task.",
            "A multi-step command locks what it changes.",
            "Wait for it to finish, or cancel it: `ao dm operation list`."),
        new(
            "AO-SCH-4025",
            "The source is in use.",
            "Its configuration can change only while no task runs on it and no worker relays it; only purge: can "
            + "change at any time.",
            "Pause its tasks and stop its relay, then update it."),
        new(
            "AO-SCH-4026",
            "Another worker serves the source, or none does.",
            "The source has since been moved or lost its worker.",
            "`ao dm source list` shows which worker serves it now."),
        new(
            "AO-SCH-4027",
            "The worker relays another source.",
            "It can only serve the source that it relays.",
            "Stop that relay first, or choose another worker."),
        new(
            "AO-SCH-4028",
            "Workers relay the source by explicit request.",
            "A relay runs either on the worker that serves the source or on named workers, not both.",
            "Stop the named workers first, or name those to start."),
        new(
            "AO-SCH-4029",
            "Workers relay the source by explicit request.",
            "Such a relay is stopped worker by worker.",
            "Name the workers to stop."),
        new(
            "AO-SCH-4030",
            "The source is relayed by the worker that serves it.",
            "A relay runs either on the worker that serves the source or on named workers, not both.",
            "Stop the relay without naming a worker first."),
        new(
            "AO-SCH-4031",
            "The source is relayed by the worker that serves it.",
            "Such a relay belongs to no named worker.",
            "Stop the relay without naming a worker."),
        new(
            "AO-SCH-4032",
            "The tasks of the source did not pause in time.",
            "Their worker is busy or hanging; nothing was moved, and the tasks continue.",
            "Check `ao dm status`, then transfer the source again, or raise transfer-pause-timeout."),
        new(
            "AO-SCH-4033",
            "The worker is not free.",
            "It is offline, relays a source, or its capacity is in use.",
            "Omit the worker to let the leader choose one."),
        new(
            "AO-SCH-4034",
            "The task has no such source.",
            "The file or the command names a source that the task does not run on.",
            "Start the task there first: `ao dm task start`."),
        new(
            "AO-SCH-4035",
            "The task cannot be updated now.",
            "It has neither been paused nor failed, its source is not served, or the change needs a restart.",
            "Pause it and retry; if the runner refuses the change, stop the task and start it again."),
        new(
            "AO-SCH-4036",
            "The worker has not reported the tasks of the source.",
            "It has just begun to serve the source, or does not answer.",
            "Wait until `ao dm status` shows the tasks, then retry."),
        new(
            "AO-SCH-4037",
            "The worker must not serve the source.",
            "The source is pinned to another worker, requires other labels, or avoids this worker.",
            "Change that with `ao dm placement set`."),
        new(
            "AO-SCH-4038",
            "A weight or a capacity is out of range.",
            "A source whose weight is above every capacity could never be served.",
            "Choose a weight between 1 and the largest capacity of a worker."),
        new(
            "AO-SCH-4039",
            "The worker accepts no new sources.",
            "It is cordoned or drained.",
            "Run `ao dm worker uncordon`, or choose another worker."),
        new(
            "AO-SCH-4040",
            "A name is too short or too long.",
            "Source ids have 1 to 32 characters, other names 1 to 64.",
            "Choose another name."),
        new(
            "AO-SCH-4041",
            "Something changed while the command was running.",
            "Another change came first, the leader changed, or a plan is out of date.",
            "Check the current state, and retry the command."),
        new(
            "AO-SCH-4042",
            "There is no such operation.",
            "The id is misspelled, or the operation ended long ago.",
            "`ao dm operation list` shows all operations."),
        new(
            "AO-SCH-4043",
            "The operation cannot be cancelled.",
            "It has ended, or it is past its point of no return.",
            "Wait for it to finish, then undo it with the opposite command."),
        new(
            "AO-SCH-4045",
            "A value in the store was written by a newer program.",
            "Members of different versions share the cluster; the value is left alone.",
            "Update this member."),
        new(
            "AO-SCH-4046",
            "The subtask is not paused.",
            "A schema applies from a specific log position, and a running subtask's position keeps moving.",
            "Pause the task on that source, set the schema, and resume it."),
        new(
            "AO-SCH-4047",
            "The statement is not the schema of the table.",
            "It is not a CREATE TABLE with columns, names another table, or the task leaves the table out.",
            "Use the output of SHOW CREATE TABLE on the source."),
        new(
            "AO-SCH-4048",
            "There is no lock to sync the schema to.",
            "Locks only track schemas in optimistic mode.",
            "Omit --sync."),
    ];
}
