using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Dashboard.Tests.Support;

/// <summary>A member with the entities <c>accounts</c> and the jobs <c>refunds</c>, which fail on request.</summary>
public sealed class Ledger : IAsyncLifetime
{
    internal Store Store { get; private set; } = null!;

    /// <summary>Its dashboard may change things.</summary>
    internal App App { get; private set; } = null!;

    internal IEntities<Sheet> Accounts => App.Services.GetRequiredService<IEntities<Sheet>>();

    internal IJobs<int> Refunds => App.Services.GetRequiredService<IJobs<int>>();

    public async Task InitializeAsync()
    {
        Store = await Store.StartAsync();
        await StartAsync();
    }

    public async Task DisposeAsync()
    {
        await App.DisposeAsync();
        await Store.DisposeAsync();
    }

    internal async Task RestartAsync()
    {
        await App.DisposeAsync();
        await StartAsync();
    }

    /// <summary>Gives an entity, or a job if the kind is <c>refunds</c>, more dead letters.</summary>
    internal async Task RejectAsync(string kind, string id, int count)
    {
        if (kind is "refunds")
        {
            await Refunds.PutAsync(id, 0);
        }
        else
        {
            await Accounts.CallAsync(id, new Note("opened"));
        }

        int before = await DeadLettersAsync(kind, id);
        await Task.WhenAll(Enumerable.Range(0, count).Select(_ => kind is "refunds"
            ? Refunds.EnqueueAsync(id, new Fail(IsPermanent: true))
            : (Task)Accounts.EnqueueAsync(id, new Fail(IsPermanent: true))));
        await RealTime.UntilAsync(async () => await DeadLettersAsync(kind, id) == before + count);
    }

    internal async Task<int> DeadLettersAsync(string kind, string id) =>
        (int)(await App.GetAsync($"jobs/inbox?kind={kind}&id={id}"))["counts"]!["deadLetters"]!;

    /// <summary>Waits until the only message of an entity has failed so often.</summary>
    internal Task FailedAsync(string id, int attempts) => App.UntilAsync(
        $"jobs/inbox?kind=accounts&id={id}", inbox => inbox["entries"].Rows("attempts"), $"{attempts}");

    private static async Task RefuseAsync(IJob<int> job)
    {
        if (await job.ReceiveAsync() is not null)
        {
            throw new PermanentFailureException("Refused.");
        }
    }

    private async Task StartAsync()
    {
        App = await App.StartAsync((builder, _) => builder.Services
            .AddActorOrchestrator("app", o => o.UseEtcd(Store.Address)
                .AddMessage<Note>().AddMessage<Fail>().AddMessage<FailLater>()
                .AddJobs<int>(
                    "refunds", RefuseAsync,
                    jobs => (jobs.MaxDeliveries, jobs.RestartDelay) = (1, TimeSpan.FromMilliseconds(10)))
                .AddEntities<Account, Sheet>(
                    "accounts", kind => (kind.Partitions, kind.RedeliveryDelay) = (2, TimeSpan.FromHours(1))))
            .AddActorOrchestratorDashboard(o => o.AllowCommands = true));
        await App.UntilAsync("entities", kinds => kinds.Rows("partitions"), "2");
    }

    internal sealed record Sheet(string Text);

    internal sealed record Note(string Text);

    internal sealed record Fail(bool IsPermanent);

    /// <summary>Sets a reminder that is due at once, and fails.</summary>
    internal sealed record FailLater;

    private sealed class Account : EntityActor<Sheet>
    {
        public Account()
            : base(new Sheet(""))
        {
            Command<Note>(note => State = new Sheet(note.Text));
            Command<FailLater>(_ => Schedule("interest", new Fail(IsPermanent: false), Time.GetUtcNow()));
            Command<Fail>(Book);
        }

        private static void Book(Fail fail)
        {
            var cause = new IOException("The disk is full.");
            throw fail.IsPermanent
                ? new PermanentFailureException("See the inner exception.", cause)
                : new InvalidOperationException("See the inner exception.", cause);
        }
    }
}
