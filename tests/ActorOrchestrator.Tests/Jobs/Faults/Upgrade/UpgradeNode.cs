using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Tests.Jobs.Faults.Upgrade;

/// <summary>The program that is upgraded. It runs jobs, entities and a schedule, and sends to all jobs and entities.
/// </summary>
/// <remarks>It is also compiled against the last release, so it uses only the public API of that release. No call may
/// fail during a graceful deploy: an exception ends the process, which fails the test.</remarks>
internal sealed class UpgradeNode(
    IJobs<int> jobs, IEntities<CallCount> entities, IOrchestrator orchestrator, IHostApplicationLifetime lifetime,
    Witness witness, UpgradeLedger ledger, LedgerSummary summary)
{
    public const string Kind = "recorders";

    public static readonly ImmutableArray<string> Jobs = ["j1", "j2", "j3", "j4"];
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(300);

    private const string Schedule = "tick";

    // On a busy machine the jobs apply less than the senders offer. Without this bound, the inboxes would grow, and
    // each stage of the test would take longer than the one before. It lets a job that moves collect a backlog.
    private const int MaxBacklog = 100;

    // Half of the default DuplicateWindow, after which an id may be accepted again.
    private static readonly TimeSpan MaxAgeOfRepeatedId = TimeSpan.FromMinutes(5);

    /// <param name="args">The endpoint of etcd, the ledger's folder, the name of the process, and its member id.
    /// </param>
    /// <param name="configure">Sets what the public API of the last release does not have.</param>
    public static async Task RunAsync(string[] args, Action<OrchestratorOptions>? configure = null)
    {
        var ledger = new UpgradeLedger(args[1]);
        using var witness = new Witness(ledger.Folder, process: args[2]);
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddSimpleConsole(console => console.SingleLine = true);
        builder.Services.AddSingleton(witness).AddSingleton(ledger).AddSingleton<UpgradeNode>();
        builder.Services.AddSingleton(new LedgerSummary(ledger.Folder));
        builder.Services.AddActorOrchestrator("app", o =>
        {
            o.MemberId = args[3];
            o.UseEtcd(args[0]).AddJobs<UpgradeActor, int, long>(Kind).AddMessage<Item>().AddMessage<Request>();
            o.AddEntities<UpgradeEntity, CallCount>(
                UpgradeEntity.Kind, kind => kind.Partitions = UpgradeEntity.Partitions);
            o.AddSchedule<Tick>(Schedule, "* * * * * *");
            configure?.Invoke(o);
        });

        using IHost host = builder.Build();
        await host.StartAsync();
        await host.Services.GetRequiredService<UpgradeNode>().SendAsync();
        await host.WaitForShutdownAsync();
    }

    private async Task SendAsync()
    {
        foreach (string job in Jobs)
        {
            await jobs.TryAddAsync(job, 0);
            var stashed = Item.Of(Traffic.StashedMessage, witness.Process, 1);
            await jobs.SendAsync(job, stashed);
            Confirm(job, stashed);
        }

        // The loops are separate, so that commands are still enqueued while messages wait for a job that moves.
        List<Task> loops =
        [
            LoopAsync(_ => RepeatCommandsAsync()), LoopAsync(RepeatCallAsync), LoopAsync(_ => RecordLeadershipAsync()),
        ];
        foreach (string job in Jobs)
        {
            loops.Add(LoopAsync(round => SendMessagesAsync(job, round)));
            loops.Add(LoopAsync(round => SendCommandAndReminderAsync(job, round)));
            loops.Add(LoopAsync(round => SendThroughEntityAsync(job, round)));
        }

        // Task.WhenAll would hide a failure until the other loops have ended.
        await foreach (Task ended in Task.WhenEach(loops))
        {
            await ended;
        }

        witness.Write(Act.Closed);
    }

    private async Task LoopAsync(Func<long, Task> runRound)
    {
        for (long round = 1; !lifetime.ApplicationStopping.IsCancellationRequested && !ledger.IsClosing; round++)
        {
            await runRound(round);
            await Task.Delay(Interval, TimeProvider.System);
        }
    }

    private async Task SendMessagesAsync(string job, long round)
    {
        var first = Item.Of(Traffic.Message, witness.Process, 2 * round);
        Item second = first with { Number = first.Number + 1 };

        // The second message does not wait for the first, or their order would prove nothing.
        Task sent = jobs.SendAsync(job, first);
        Item reply = await jobs.AskAsync<Item>(job, new Request(second));
        await sent;
        if (reply != second)
        {
            throw new InvalidOperationException($"{job} has answered {second} with {reply}.");
        }

        Confirm(job, first);
        Confirm(job, second);
    }

    private async Task SendCommandAndReminderAsync(string job, long round)
    {
        if (summary.CountBacklog() >= MaxBacklog)
        {
            return;
        }

        var command = Item.Of(Traffic.Command, witness.Process, round);
        if (!await EnqueueAsync(job, command))
        {
            throw new InvalidOperationException($"The new id of {command} for {job} was refused.");
        }

        Confirm(job, command);

        var reminder = Item.Of(Traffic.Reminder, witness.Process, round);
        DateTimeOffset dueAt = TimeProvider.System.GetUtcNow() + Interval;
        await jobs.ScheduleAsync(job, $"{witness.Process}-{round}", reminder, dueAt);
        Confirm(job, reminder);
    }

    private async Task SendThroughEntityAsync(string job, long round)
    {
        if (summary.CountBacklog() >= MaxBacklog)
        {
            return;
        }

        var command = Item.Of(Traffic.EntityCommand, witness.Process, round);
        await entities[job].EnqueueAsync(new ForwardCommand(command), IdOf(command));
        Confirm(job, command);

        var call = Item.Of(Traffic.EntityCall, witness.Process, round);
        Receipt receipt = await CallAsync(job, call);
        witness.Write(Act.Answered, job, receipt.Calls, receipt.Owner);
        Confirm(job, call);
    }

    // Of the other release's commands, the oldest has long been applied, and the newest may still be in its inbox.
    private async Task RepeatCommandsAsync()
    {
        Entry[] commands = SentByOtherRelease(Traffic.Command);
        Entry[] oldestAndNewest = commands is [] ? [] : [commands[0], commands[^1]];
        foreach (Entry entry in oldestAndNewest)
        {
            var command = new Item(entry.Sender, entry.Number);
            if (await EnqueueAsync(entry.Job, command))
            {
                throw new InvalidOperationException($"The repeated id of {command} for {entry.Job} was accepted.");
            }

            witness.Write(Act.Repeated, entry.Job, command.Number, command.Stream);
        }
    }

    // A stored call has a key for a minute, but only its partition's log knows the id of a direct one. So the rounds go
    // through all calls. If the entity applies one again, its job records a duplicate.
    private async Task RepeatCallAsync(long round)
    {
        Entry[] calls = SentByOtherRelease(Traffic.EntityCall);
        if (calls is not [])
        {
            Entry call = calls[round % calls.Length];
            await CallAsync(call.Job, new Item(call.Sender, call.Number));
        }
    }

    private Entry[] SentByOtherRelease(Traffic traffic) =>
        summary.SentByOtherRelease(traffic, UpgradeLedger.ReleaseOf(witness.Process), Witness.Now - MaxAgeOfRepeatedId);

    private Task RecordLeadershipAsync()
    {
        if (orchestrator.Leadership.IsLeader)
        {
            witness.Write(Act.Led);
        }

        return Task.CompletedTask;
    }

    private static string IdOf(Item item) => $"{item.Stream}/{item.Number}";

    private Task<bool> EnqueueAsync(string job, Item command) => jobs.EnqueueAsync(job, command, IdOf(command));

    private Task<Receipt> CallAsync(string entity, Item item) =>
        entities[entity].CallAsync(new ForwardCall(item), IdOf(item));

    private void Confirm(string job, Item item) => witness.Write(Act.Confirmed, job, item.Number, item.Stream);

    /// <summary>By default an occurrence may be skipped, but a run that has begun is completed. So its commands count
    /// as confirmed from the first attempt on.</summary>
    internal sealed class Tick(Witness witness, UpgradeLedger ledger, LedgerSummary summary) : IScheduledTask
    {
        public async Task RunAsync(ScheduledRun run, CancellationToken cancel)
        {
            // The first runs may come before the jobs exist.
            if (summary.CountJobsThatSaved() < Jobs.Length || ledger.IsClosing)
            {
                return;
            }

            var command = Item.Of(Traffic.CommandOfSchedule, Schedule, run.DueAt.ToUnixTimeSeconds());
            foreach (string job in Jobs)
            {
                run.Enqueue(Kind, job, command);
                witness.Write(Act.Confirmed, job, command.Number, command.Stream);
            }

            // A run takes time, so that some shutdowns begin during one.
            await Task.Delay(2 * Interval, run.Time, cancel);
        }
    }
}
