using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Jobs.Faults.Durable;

/// <summary>The program that <see cref="DurableFaultTests"/> starts. Beside <see cref="WitnessedService"/>, it runs
/// accounts and a schedule, and sends transfers.</summary>
/// <remarks>Callers note each transfer in a journal before they send it. Every process repeats the transfers that have
/// no answer there, so those of a killed caller are repeated too.</remarks>
internal sealed class BankService(
    string folder, string process, IJobs<int> accounts, IHostApplicationLifetime lifetime, Pace pace)
    : BackgroundService
{
    public const string Kind = "accounts";
    public const string Ledger = "ledger";

    public static readonly ImmutableArray<string> Accounts = [.. Enumerable.Range(0, 100).Select(i => $"a{i}")];

    private const int TransfersPerTick = 3;
    private const int TicksBetweenRepeats = 10;
    private const int MaxInFlight = 60;
    private const long NumbersPerProcess = 1_000_000;

    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(100);

    private readonly Dictionary<long, Task> _inFlight = [];

    public static Task RunAsync(string etcd, string folder, string process, string member) =>
        WitnessedService.RunAsync(
            etcd, folder, process, member,
            services => services.AddHostedService(provider =>
                ActivatorUtilities.CreateInstance<BankService>(provider, folder, process)),
            AddJobs);

    private static void AddJobs(OrchestratorOptions options)
    {
        options.AddJobs<AccountActor, int, Posting>(Kind).AddMessage<Transfer>().AddMessage<Credit>()
            .AddMessage<Tick>();
        options.AddSchedule(
            "tick", "* * * * * *",
            (run, _) =>
            {
                run.Enqueue(Kind, Ledger, new Tick(run.DueAt.ToUnixTimeSeconds()));
                return Task.CompletedTask;
            },
            configure: schedule => (schedule.Missed, schedule.Overlap) = (MissedRuns.RunAll, OverlappingRuns.Queue));
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // This service starts before the orchestrator, so that it still sends during the drain.
        await RealTime.UntilAsync(() => lifetime.ApplicationStarted.IsCancellationRequested);
        var journal = new TransferJournal(folder);
        using var witness = new Witness(journal.Folder, process);
        using PeriodicTimer timer = pace.Every(TickInterval);
        long first = NumbersPerProcess * int.Parse(process.AsSpan(1), CultureInfo.InvariantCulture);
        long next = first;
        for (int tick = 1; !journal.IsClosing && await timer.WaitForNextTickAsync(stoppingToken); tick++)
        {
            await ForgetAnsweredAsync();
            if (tick % TicksBetweenRepeats == 0 && _inFlight.Count < MaxInFlight)
            {
                Send(witness, journal.Unanswered());

                // By now this one is probably applied, and its id has to be ignored nevertheless.
                Send(witness, [Math.Max(first, next - (TransfersPerTick * TicksBetweenRepeats))]);
            }

            for (int i = 0; i < TransfersPerTick && _inFlight.Count < MaxInFlight; i++)
            {
                witness.Write(Act.Submitted, number: next);
                Send(witness, [next++]);
            }
        }

        witness.Write(Act.Closed);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await ForgetAnsweredAsync();
            Send(witness, journal.Unanswered());
        }
    }

    // An unexpected exception ends the process, which fails the test.
    private async Task ForgetAnsweredAsync()
    {
        foreach ((long number, Task sent) in _inFlight.Where(one => one.Value.IsCompleted).ToList())
        {
            _inFlight.Remove(number);
            await sent;
        }
    }

    private void Send(Witness witness, IEnumerable<long> numbers)
    {
        foreach (long number in numbers.Where(number => !_inFlight.ContainsKey(number)))
        {
            _inFlight.Add(number, SendAsync(witness, Transfer.Of(number)));
        }
    }

    private async Task SendAsync(Witness witness, Transfer transfer)
    {
        Act outcome;
        try
        {
            bool isNew = await accounts.EnqueueAsync(transfer.From, transfer, id: $"{transfer.Number}");
            outcome = isNew ? Act.Stored : Act.Repeated;
        }
        catch (JobException failure)
        {
            outcome = failure.IsOutcomeUnknown ? Act.Unknown : Act.NotDelivered;
        }

        witness.Write(outcome, number: transfer.Number);
    }
}
