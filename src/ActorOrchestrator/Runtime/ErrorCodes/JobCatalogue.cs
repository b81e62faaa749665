using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Runtime.ErrorCodes;

/// <summary>Errors of jobs and their messages.</summary>
internal static class JobCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-JOB-0301",
            "There is no such job, kind or process.",
            "The name is misspelt, the job was deleted, or the process does not run jobs of that kind.",
            "List the jobs: ao job list."),
        new(
            "AO-JOB-0302",
            "An id, value, checkpoint or message is beyond its limit.",
            "Ids have up to 256 characters, values and durable messages 64 KiB, checkpoints and other messages "
                + "256 KiB; weights are 1 to 1,000,000.",
            "Store large data elsewhere, and pass on where it is."),
        new(
            "AO-JOB-0303",
            "The stored form of a job cannot be read.",
            "Its type does not survive as JSON, has changed so that older values do not fit, or a newer release has "
                + "written it. Or a kind of entities is stored with other Partitions, or as a kind of jobs.",
            "Run a program that can read it, or put a new value. To replace or drop a checkpoint, run ao job reset."),
        new(
            "AO-JOB-0304",
            "The job has not stopped yet.",
            "Deleting or resetting it happens only after its instance has ended.",
            "Wait until it has ended. If its process has died, that takes until the session expires."),
        new(
            "AO-JOB-0305",
            "etcd fails the requests of jobs.",
            "It cannot be reached, is full, or refuses the keys below __ao__/jobs/; the message has its error.",
            "Fix what that error names. Claims and saves are retried for as long as the session holds."),
        new(
            "AO-JOB-0310",
            "This instance has lost its job.",
            "The session ended, its time to stop was over, or its claim was deleted.",
            "No action is needed: let the exception end the work. The next instance starts from the checkpoint."),
        new(
            "AO-JOB-0311",
            "A job or a singleton actor has failed.",
            "Its code threw, its actor stopped unasked, or its constructor needs a service that the container lacks.",
            "Read the error in the log or with ao job show. It is restarted from its checkpoint, with exponential "
                + "backoff. A job in the state failed is not restarted until you run ao job resume."),
        new(
            "AO-JOB-0312",
            "A job or a singleton actor does not end.",
            "It was asked to stop, and ignores both its Stopping and its Lost token, or blocks. A job stays claimed, "
                + "so that it never runs twice.",
            "Restart the process. Pass job.Lost to everything that the job waits for."),
        new(
            "AO-JOB-0313",
            "Some jobs fit on no process.",
            "No process runs their kind, has their labels and has capacity left, or all that do are cordoned.",
            "Run ao job list for the reasons. Start such a process, raise a Capacity, or run ao job delete."),
        new(
            "AO-JOB-0314",
            "etcd is nearly full.",
            "The message says what fills it: ids, states, waiting commands, or history that is not compacted yet.",
            "For history, run ao store reclaim, and start etcd with --auto-compaction-retention=5m. Ids expire within "
                + "a day by default, and ao entity forget-ids frees those of entities sooner. A shorter "
                + "DuplicateWindow only affects new calls. Otherwise delete data, or raise the quota."),
        new(
            "AO-JOB-0315",
            "A job is quarantined because it crashes its process.",
            "Several processes in a row have died just after they started this job, for example because they ran out "
                + "of memory or stack.",
            "Find the job with ao job list --state failed. Fix the cause, then run ao job resume or put a new value. "
                + "If a durable command is the cause, ao inbox discard --key deletes it."),
        new(
            "AO-JOB-0316",
            "This process fails jobs that other processes can run.",
            "Its build, its configuration or its access to a dependency differs from theirs. It is not ready, and "
                + "gets only one job on trial from time to time.",
            "Fix the error that the message names, or roll the deploy back."),
        new(
            "AO-JOB-0318",
            "Jobs start in groups, because their processes have crashed repeatedly.",
            "Two or more processes in a row have died while they ran these jobs, and one of the jobs may be the cause.",
            "Find out why the processes have died. The jobs start by themselves, and one that causes the crashes is "
                + "quarantined."),
        new(
            "AO-JOB-0319",
            "A declared job has finished during a shutdown.",
            "Its method returned, perhaps only because the host was stopping, and its kind has no Lifetime.",
            "If the job should keep running, set JobOptions.Lifetime to Continuous and run ao job resume. Otherwise "
                + "set it to Once."),
        new(
            "AO-JOB-0320",
            "A message or a reply has a type that is not registered, or cannot be encoded or decoded.",
            "Only registered types travel to jobs, so that a name from etcd never chooses a class. Or an entity has no "
                + "handler for the command, or has replied with another type than its caller asked for.",
            "Do what the message says. For jobs, call o.AddMessage<T>() for messages and replies, in every process."),
        new(
            "AO-JOB-0321",
            "A message was not delivered.",
            "Its receiver is paused, finished, failed or not an actor, did not run in time, has a full mailbox, or was "
                + "lost before it began the message. For an entity, a different command has its id, or the call would "
                + "close a cycle.",
            "It is safe to send a message to a job again. Give each command to an entity its own id."),
        new(
            "AO-JOB-0322",
            "A message may have been delivered, and has no reply.",
            "The handler threw an exception, the actor did not reply in time, or its process died.",
            "Find out whether it took effect before you send it again, or make repeating it harmless. "
                + "Repeat a call to an entity with the same id."),
        new(
            "AO-JOB-0323",
            "An actor got a message, and did not reply as expected.",
            "It replied with a Status.Failure, with another type, or with one that is not registered. Or the "
                + "handler of an entity has thrown, and nothing has changed.",
            "A Status.Failure is the actor's answer, and JobException.ExceptionType has its type. Otherwise fix the "
                + "reply; the actor may have acted on the message."),
        new(
            "AO-JOB-0324",
            "A call to an entity was applied before, and its reply has expired.",
            "It repeats an id after more than 10 minutes, or that of an enqueued command. By default, only the id is "
                + "remembered for 24 hours.",
            "Treat the call as applied, and read the entity's state if you need the result. To keep replies for as "
                + "long as ids, set DuplicateWindow."),
        new(
            "AO-JOB-0325",
            "The owner of entities does not answer direct calls.",
            "Its address cannot be reached from this process, or the two have different cluster secrets. Calls still "
                + "work, but are stored first, which is slower.",
            "Pass a reachable host and an open port to UseDirectCalls in the owner, and give all processes the same "
                + "secret. Restart them after the secret was replaced."),
        new(
            "AO-JOB-0326",
            "A command to an entity was given up.",
            "Its deadline has passed, its entity was erased, or it has failed for good and its sender has asked to be "
                + "told. Its handler has committed nothing, and does not run again.",
            "If this happens often, find out with `ao entity show` what holds up the entity, or allow more time."),
        new(
            "AO-JOB-0330",
            "There is no room for a durable command or a reminder.",
            "The job's inbox, all inboxes together or etcd are full, because commands come faster than they are "
                + "handled, or a job does not run.",
            "Find the backlog with ao inbox list. Let its job run, discard dead letters, or raise the limit that the "
                + "message names. If ids fill etcd, see AO-JOB-0314 and ao entity forget-ids. "
                + "Then send the command again, with the same id."),
        new(
            "AO-JOB-0331",
            "The delivery of a durable command or a reminder has failed.",
            "Its handler threw, timed out, is missing or did not acknowledge it, its type cannot be decoded, or its "
                + "save was refused.",
            "Fix the error that the message names. It is retried with exponential backoff, and later messages of the "
                + "job wait for it. To end the wait, run ao inbox retry --now, or ao inbox discard --key. If its "
                + "handler has saved, only ao inbox retry --key delivers it again."),
        new(
            "AO-JOB-0332",
            "A durable command or a reminder has become a dead letter.",
            "Its handler has thrown a PermanentFailureException, or MaxDeliveries is set and allows no further "
                + "attempt. It is kept, and later commands are delivered.",
            "Read its error with ao inbox show. Fix the cause and run ao inbox retry, or run ao inbox discard."),
        new(
            "AO-JOB-0333",
            "A durable command has waited, or a reminder has been due, for over five minutes; for an entity, "
                + "40 seconds.",
            "Its job does not run or is too slow, or a handler hangs. Or the job never receives: it is a "
                + "method that does not call ReceiveAsync.",
            "Look for a running delivery with ao inbox show, and for the job's state and process with ao job show."),
        new(
            "AO-JOB-0334",
            "A job was deleted with messages that it had not handled.",
            "Deleting a job also deletes its commands, reminders and dead letters.",
            "If they matter, send them again. Before you delete a job, check its inbox with ao inbox show."),
        new(
            "AO-JOB-0335",
            "The inbox of a job or an entity has reached four fifths of InboxLimit.",
            "The job is paused or too slow, or has many reminders or dead letters. An entry above 1 KiB counts as 4, "
                + "16 or 64. At the limit, new commands and reminders for the job are refused.",
            "Read the inbox with ao inbox show. Let the job run, discard entries, or raise InboxLimit in every "
                + "process."),
        new(
            "AO-JOB-0336",
            "All jobs have reached four fifths of TotalInboxLimit, or a kind of entities four fifths of BacklogLimit.",
            "Commands, reminders and dead letters all count, and one above 1 KiB counts as 4, 16 or 64. At the limit, "
                + "jobs that are paused or behind take nothing, and others at most 20 reminders.",
            "Find the entries with ao inbox list. Let their jobs run, discard entries, or raise the limit in "
                + "every process if etcd has room."),
        new(
            "AO-JOB-0337",
            "A schedule has four fifths of the 250,000 commands or 64 MiB that may be unsent.",
            "One run enqueues that many, or full inboxes refuse the commands of earlier runs. At the limit, a run "
                + "that enqueues more fails.",
            "Find a job that refuses commands with ao schedule show, or divide the work among several schedules."),
        new(
            "AO-JOB-0338",
            "The state of an entity has four fifths of the 256 KiB that are allowed.",
            "It grows with its commands. At the limit, a call fails, and an enqueued command becomes a dead letter.",
            "Remove what is no longer needed, divide the state among entities, or keep a part in a database."),
        new(
            "AO-JOB-0339",
            "A projection is more than a minute behind its entities.",
            "It is slow, fails, is paused, runs on no process, or is applying all states again.",
            "Run `ao job show NAME/NAME`. If it was removed from the program, run `ao job delete NAME/NAME`."),
        new(
            "AO-JOB-0340",
            "A run of a schedule has failed.",
            "Its code threw or timed out. By default it is retried until it succeeds, and later runs wait behind it.",
            "Fix the error that ao schedule show prints. If the run is recorded as failed, repeat it with ao schedule "
                + "retry."),
        new(
            "AO-JOB-0341",
            "A schedule cannot run now.",
            "It is paused or failed, or the run to retry is not among its failed runs.",
            "Run ao schedule show for its state and runs. Resume it if it is stopped."),
        new(
            "AO-JOB-0342",
            "A schedule is ahead of the clock.",
            "The clock of this process is behind, or that of an earlier owner was ahead. No occurrence runs twice, so "
                + "the schedule waits.",
            "Correct the clock. If it is correct, run ao job reset ao.schedules NAME, which also clears the history."),
        new(
            "AO-JOB-0343",
            "A run of a schedule seems to hang.",
            "It has lasted for an hour and twice as long as any recent successful run, and the next run is due.",
            "Find out what it waits for. To interrupt and repeat it, pause and resume the schedule. Set the "
                + "schedule's Timeout, so that such a run fails by itself."),
        new(
            "AO-JOB-0344",
            "Commands of a scheduled run have not reached their jobs.",
            "A command waits if the inbox is full, or the process lacks the kind. It is dropped if the job does not "
                + "exist.",
            "Run ao schedule show for the job. Resume or fix a job whose inbox is full. The log names each dropped "
                + "command."),
        new(
            "AO-JOB-0345",
            "A finished job is kept beyond KeepFinished.",
            "Its inbox has commands, reminders or dead letters, which would be deleted with it.",
            "Run ao inbox show. Resume the job to handle them, discard them, or delete the job."),
        new(
            "AO-JOB-0346",
            "A projection cannot apply the state of an entity.",
            "The state cannot be read, or ApplyAsync has thrown for a batch with only that state. It is retried, and "
                + "other states continue. A rebuild does not sweep until it is applied.",
            "Run `ao job show NAME/NAME` for the error. Fix the projection or its database, or change the entity."),
        new(
            "AO-JOB-0348",
            "The states of a kind could not be read as of one moment.",
            "etcd has compacted its history before the last state was read.",
            "Read them again. If that keeps failing, let etcd keep its history for longer. For slow work on each "
                + "entity, use ListPageAsync instead of ReadAllAsync."),
        new(
            "AO-JOB-0349",
            "An export would leave out reminders, waiting commands or dead letters.",
            "An export has only states. An unfinished transfer, or a hold that a reminder releases, would be lost.",
            "Stop the callers, and export when nothing is left; `ao inbox list` shows what waits. To move everything, "
                + "use `ao store snapshot save`. To accept the loss, add --states-only."),
        new(
            "AO-JOB-0350",
            "A process has retried a request to etcd for 30 seconds without success.",
            "The message names the work and the last failure. etcd may be overloaded or full, or the link to it may "
                + "be too slow. The work waits, and continues by itself when a request succeeds.",
            "Look up the code of the failure that the message quotes. Run `ao endpoint status`, and check the network "
                + "between this process and etcd."),
        new(
            "AO-JOB-0351",
            "A host has declined a partition of entities, because it has no memory for its ids.",
            "A host keeps the ids of its partitions in memory, within EntityMemoryBytes. The partition moves to "
                + "another host, or is retried. Its commands wait, and no id is lost.",
            "Start another host, give the hosts more memory, or run ao entity forget-ids."),
        new(
            "AO-JOB-0352",
            "The ids of entities will fill etcd within six hours.",
            "Commands add ids faster than old ones expire. By default an id lasts for a day.",
            "Raise the quota, or run ao entity forget-ids. To keep it from recurring, set a short DuplicateWindow, "
                + "which only affects new calls."),
        new(
            "AO-JOB-0353",
            "The hosts will have no memory for the ids of entities within six hours, or after the loss of one host.",
            "Each host keeps the ids of its partitions in memory, and declines a partition whose ids do not fit.",
            "Start another host, or give the hosts more memory. Or run ao entity forget-ids, and set a short "
                + "DuplicateWindow, which only affects new calls."),
        new(
            "AO-JOB-0355",
            "Most direct calls to a kind of entities are stored instead.",
            "The message has the reason. The calls still work, but are slower, and write four times as much to etcd.",
            "Synchronize the clocks, make room in etcd, find the backlog with ao inbox list, or add hosts, as the "
                + "reason says."),
        new(
            "AO-JOB-0360",
            "A process has more jobs than it can hand over within DrainTimeout.",
            "A graceful shutdown moves about 500 jobs a second, and fewer if etcd is slow or their last saves are "
                + "large. The jobs that still run one StopTimeout before its end are stopped together.",
            "Raise DrainTimeout and the grace period of the process, or run more processes."),
    ];
}
