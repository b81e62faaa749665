namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>Accounts that transfer money to each other by durable commands, and record what they apply.</summary>
internal sealed class Bank
{
    public const string Kind = "accounts";

    /// <summary>The reminders that were delivered before their time, by the clock of their owner.</summary>
    public List<long> Early { get; } = [];

    public void AddTo(OrchestratorOptions options) => options
        .AddJobs<int, Ledger>(Kind, RunAsync, jobs =>
        {
            (jobs.MaxDeliveries, jobs.RedeliveryDelay) = (3, TimeSpan.FromMilliseconds(100));
        })
        .AddMessage<Transfer>().AddMessage<Credit>().AddMessage<Wake>();

    private async Task RunAsync(IJob<int, Ledger> job)
    {
        Ledger ledger = job.Checkpoint ?? new Ledger(0, "");
        while (await job.ReceiveAsync() is { } delivery)
        {
            JobChanges changes = new JobChanges().Acknowledge(delivery);
            switch (delivery.Message)
            {
                case Transfer transfer:
                    ledger = ledger.Apply($"t{transfer.Number}", -transfer.Number);
                    changes.Enqueue(Kind, transfer.To, new Credit(transfer.Number));
                    if (delivery.Attempt <= transfer.Failures)
                    {
                        throw new InvalidOperationException("injected");
                    }

                    break;
                case Credit credit:
                    ledger = ledger.Apply($"c{credit.Number}", credit.Number);
                    break;
                case Wake wake:
                    if (job.Time.GetUtcNow() < wake.DueAt)
                    {
                        Early.Add(wake.Number);
                    }

                    ledger = ledger.Apply($"w{wake.Number}.{wake.Repeats}", 0);
                    if (wake.Repeats > 0)
                    {
                        Wake next = wake with { DueAt = wake.DueAt.AddSeconds(1), Repeats = wake.Repeats - 1 };
                        changes.Schedule(delivery.ReminderName!, next, next.DueAt);
                    }

                    break;
            }

            await job.SaveAsync(ledger, changes);
        }
    }

    /// <summary>Transfers as many cents as its number. Its first deliveries may fail after they have changed the state
    /// in memory. The padding gives it a weight.</summary>
    public sealed record Transfer(long Number, string To, int Failures, string Padding);

    public sealed record Credit(long Number);

    /// <summary>A reminder that sets itself again so often.</summary>
    public sealed record Wake(long Number, DateTimeOffset DueAt, int Repeats);

    public sealed record Ledger(long Balance, string Log)
    {
        internal string[] Applied => Log.Split(' ', StringSplitOptions.RemoveEmptyEntries);

        public Ledger Apply(string what, long cents) => new(Balance + cents, $"{Log} {what}");
    }
}
