using System.Diagnostics;
using ActorOrchestrator;
using Benchmarks.Core;

namespace Benchmarks.Jobs.Durable;

/// <summary>Two members whose accounts have a constant number of waiting commands and reminders.</summary>
/// <remarks>An account handles its oldest command whenever it is sent a new one.</remarks>
internal sealed class LoadedService : IAsyncDisposable
{
    private const int FillsInFlight = 256;

    private static readonly ImmutableArray<string> Members = ["a", "b"];
    private static readonly ImmutableArray<int> AllAccounts = [.. Enumerable.Range(0, CommandLoad.Accounts)];
    private static readonly TimeSpan MaxMoveTime = TimeSpan.FromMinutes(1);

    private readonly DiskStore _store;
    private readonly AccountGates _gates = new();
    private readonly List<AccountHost> _hosts = [];
    private int _moves;

    private LoadedService(DiskStore store)
    {
        _store = store;
        Load = new CommandLoad(SendAsync, _gates.Applied);
    }

    public CommandLoad Load { get; }

    private IJobs<int> Accounts => _hosts[0].Accounts;

    private double CpuSeconds => Figure.Cpu.TotalSeconds + Usage.Of(_store.Server!.Id).CpuSeconds;

    public static async Task<LoadedService> StartAsync(StoreKind kind, int commands, int reminders)
    {
        var service = new LoadedService(await DiskStore.ForSeveralHostsAsync(kind));
        try
        {
            await service.FillAsync(commands, reminders);
            return service;
        }
        catch
        {
            await service.DisposeAsync();
            throw;
        }
    }

    /// <summary>Moves all accounts to the other member, until each has handled one command there.</summary>
    /// <remarks>The new owner does what it does after a crash, but no lease has to expire first.</remarks>
    /// <returns>For one account: the time, and the CPU time of the members and the store, in milliseconds.</returns>
    public async Task<(double Elapsed, double Cpu)> FailOverAsync()
    {
        string member = Members[++_moves % Members.Length];
        await Task.WhenAll(AllAccounts.Select(account => EnqueueAsync(account, $"move-{_moves}")));
        (long start, double cpu) = (Stopwatch.GetTimestamp(), CpuSeconds);

        await Task.WhenAll(AllAccounts.Select(account => Accounts.MoveAsync($"{account}", member)));
        using var timeout = new CancellationTokenSource(MaxMoveTime);
        while (!AllAccounts.All(account => member.Equals(ReceiverOf(account), StringComparison.Ordinal)))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(2), timeout.Token);
        }

        foreach (SemaphoreSlim permits in _gates.Permits)
        {
            permits.Release();
        }

        await Task.WhenAll(AllAccounts.Select(_ => _gates.Applied.WaitAsync(timeout.Token)));
        return (
            Stopwatch.GetElapsedTime(start).TotalMilliseconds / AllAccounts.Length,
            (CpuSeconds - cpu) * 1000 / AllAccounts.Length);
    }

    /// <exception cref="InvalidOperationException">The store does not hold what the figures claim.</exception>
    public async Task CheckAsync(int commands, int reminders)
    {
        Load.CheckTotal(await _hosts[0].TotalAsync() - (_moves * AllAccounts.Length));
        InboxStatus?[] inboxes = await Task.WhenAll(AllAccounts.Select(one => Accounts.GetInboxAsync($"{one}")));
        (long, long) waiting = (inboxes.Sum(inbox => inbox!.Commands), inboxes.Sum(inbox => inbox!.Reminders));
        if (waiting != (commands, reminders))
        {
            throw new InvalidOperationException(
                $"{waiting} commands and reminders wait, in place of {(commands, reminders)}.");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_hosts.Select(host => host.DisposeAsync().AsTask()));
        _store.Dispose();
    }

    private string? ReceiverOf(int account) => _gates.Receivers.GetValueOrDefault(account);

    private async Task FillAsync(int commands, int reminders)
    {
        foreach (string member in Members)
        {
            _hosts.Add(await AccountHost.StartAsync<GatedAccountActor>(_store, member, _gates));
        }

        await _hosts[0].PutAccountsAsync();
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = FillsInFlight };
        await Parallel.ForAsync(
            0, commands, parallel, async (i, _) => await EnqueueAsync(i % CommandLoad.Accounts, $"backlog-{i}"));
        DateTimeOffset nextMonth = DateTimeOffset.UtcNow.AddMonths(1);
        await Parallel.ForAsync(0, reminders, parallel, async (i, cancel) => await Accounts.ScheduleAsync(
            $"{i % CommandLoad.Accounts}", $"reminder-{i}", new Deposit(1), nextMonth.AddSeconds(i), cancel));

        // From here on, all accounts are on one member.
        await FailOverAsync();
    }

    private async Task SendAsync(int number, int account)
    {
        await EnqueueAsync(account, $"{number}");
        _gates.Permits[account].Release();
    }

    private Task<bool> EnqueueAsync(int account, string id) => Accounts.EnqueueAsync($"{account}", new Deposit(1), id);
}
