using System.Text.Json;
using ActorOrchestrator.Simulation.Tests.Chaos;
using ActorOrchestrator.Testing.Model;
using static ActorOrchestrator.Simulation.Tests.Durable.Bank;

namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>Uses a <see cref="Bank"/> while processes and etcd fail, and then checks the invariants D1 to D6 against
/// what the accounts have stored.</summary>
internal sealed class DurableChaosRun
{
    private const int Accounts = 4;
    private const int Poison = 99;

    // Longer than the clocks of the processes differ.
    private static readonly TimeSpan CancelMargin = TimeSpan.FromSeconds(5);

    private readonly Random _random;
    private readonly ModelEtcd _etcd;
    private readonly Bank _bank = new();
    private readonly List<SimulatedProcess> _all = [];
    private readonly List<(SimulatedProcess Process, Task Drained)> _draining = [];
    private readonly List<Sent> _transfers = [];
    private readonly List<Reminder> _reminders = [];

    public DurableChaosRun(int seed)
    {
        _random = new Random(seed);
        _etcd = new ModelEtcd(new ModelEtcdOptions
        {
            Seed = seed,
            Members = _random.Next(2) == 0 ? 1 : 3,
            Latency = TimeSpan.FromMilliseconds(_random.Next(0, 10)),
            HistoryMax = 0,
            Faults = ChaosPlan.Make(seed, _random),
        });
    }

    public int Transfers => _transfers.Count;

    public int Repetitions { get; private set; }

    private SimulatedProcess[] Live =>
        [.. _all.Where(process => !process.IsDead && !_draining.Exists(one => one.Process == process))];

    private SimulatedJobs<int> Jobs => new(Live[0].Jobs<int>(), _etcd.Time);

    public async Task RunAsync(TimeSpan faults)
    {
        Add();
        Add();
        Add();
        while (_etcd.Time.Elapsed < faults)
        {
            _etcd.Time.Inside(Use);
            Step(TimeSpan.FromMilliseconds(_random.Next(2) == 0 ? _random.Next(30) : _random.Next(2_000)));
            Disturb();
        }

        _etcd.EndFaults();
        for (int round = 0; round < 4; round++)
        {
            Step(TimeSpan.FromSeconds(40));
            _etcd.Time.Inside(RepeatUnconfirmed);
            _etcd.Time.Inside(() => Array.ForEach(Ids(), id => _ = Live[0].Jobs<int>().ResumeAsync(id)));
        }

        Step(TimeSpan.FromSeconds(40));
        await CheckAsync();
    }

    private static string[] Ids() => [.. Enumerable.Range(0, Accounts).Select(number => $"{number}")];

    private static bool IsSame(string one, string other) => one.Equals(other, StringComparison.Ordinal);

    private string AnyAccount() => $"{_random.Next(Accounts)}";

    private SimulatedProcess AnyProcess() => Live[_random.Next(Live.Length)];

    private void Add()
    {
        var options = new OrchestratorOptions { FindsCrashingJobs = false };
        _bank.AddTo(options);
        Array.ForEach(Ids(), id => options.Jobs[0].Options.Declared[id] = 0);
        string name = $"p{_all.Count + 1}";
        _etcd.ClockOf(name).Jump(TimeSpan.FromMilliseconds(_random.Next(-2_000, 2_000)));
        _etcd.Time.Inside(() => _all.Add(new SimulatedProcess(_etcd, name, _random.Next(), options)));
    }

    private void Use()
    {
        IJobs<int> jobs = AnyProcess().Jobs<int>();
        _ = _random.Next(12) switch
        {
            0 => jobs.PauseAsync(AnyAccount()),
            1 or 2 or 3 => jobs.ResumeAsync(AnyAccount()),
            4 => jobs.MoveAsync(AnyAccount(), AnyProcess().Name),
            5 => jobs.RestartAsync(AnyAccount()),
            6 or 7 => jobs.RetryNowAsync(),
            8 => jobs.RetryAllDeadLettersAsync(),
            _ => Task.CompletedTask,
        };
        RepeatUnconfirmed();
        if (_etcd.Time.Elapsed < TimeSpan.FromSeconds(10) && !_transfers.Exists(sent => sent.ConfirmedAt is not null))
        {
            // An account that is not stored yet would make a credit for it a dead letter.
            Array.ForEach(Ids(), id => _ = jobs.TryAddAsync(id, 0));
        }

        string burstTarget = AnyAccount();
        for (int i = _random.Next(10) == 0 ? 45 : _random.Next(4); i > 0; i--)
        {
            int failures = _random.Next(40) switch { 0 => Poison, 1 or 2 => 2, _ => 0 };
            string padding = new('x', _random.Next(30) == 0 ? _random.Next(20_000) : 0);
            var transfer = new Transfer(_transfers.Count + 1, AnyAccount(), failures, padding);
            _transfers.Add(new Sent(burstTarget, transfer, _etcd.Time.Elapsed));
            Send(_transfers[^1]);
        }

        Remind(jobs);
    }

    private void Remind(IJobs<int> jobs)
    {
        if (_random.Next(2) == 0)
        {
            DateTimeOffset dueAt = _etcd.Time.GetUtcNow().AddMilliseconds(_random.Next(-1_000, 80_000));
            var wake = new Wake(_reminders.Count, dueAt, _random.Next(3));
            string account = AnyAccount();
            _reminders.Add(new Reminder(account, wake, jobs.ScheduleAsync(account, $"r{wake.Number}", wake, dueAt)));
        }
        else if (_reminders.Count > 0 && _reminders[_random.Next(_reminders.Count)] is { WasTouched: false } reminder
            && reminder.Stored.IsCompletedSuccessfully && _random.Next(2) == 0)
        {
            reminder.WasTouched = true;
            _ = CancelAsync(reminder);
        }

        async Task CancelAsync(Reminder reminder)
        {
            await jobs.CancelReminderAsync(reminder.Account, $"r{reminder.Wake.Number}").ConfigureAwait(false);
            reminder.WasCancelledInTime = _etcd.Time.GetUtcNow() + CancelMargin < reminder.Wake.DueAt;
        }
    }

    // As a caller must after an unknown outcome. Some also repeat what was confirmed.
    private void RepeatUnconfirmed()
    {
        foreach (Sent sent in _transfers.Where(sent => sent.Call!.IsCompleted || sent.From!.IsDead))
        {
            if (sent.ConfirmedAt is null || _random.Next(500) == 0)
            {
                Repetitions++;
                Send(sent);
            }
        }
    }

    private void Send(Sent sent)
    {
        sent.From = AnyProcess();
        sent.Call = SendAsync();

        async Task SendAsync()
        {
            await sent.From.Jobs<int>().EnqueueAsync(sent.Account, sent.Transfer, $"t{sent.Transfer.Number}")
                .ConfigureAwait(false);
            sent.ConfirmedAt ??= _etcd.Time.Elapsed;
        }
    }

    private void Disturb()
    {
        SimulatedProcess one = AnyProcess();
        var duration = TimeSpan.FromSeconds(_random.Next(1, 20));
        switch (_random.Next(24))
        {
            case 0:
                one.Kill();
                Add();
                break;
            case 1 or 2:
                _etcd.Time.Inside(() => _draining.Add((one, one.Ask(new OrchestratorProtocol.Drain()))));
                Add();
                break;
            case 3 when !one.IsPaused:
                one.Pause();
                _etcd.Time.After(duration, one.Resume);
                break;
            case 4:
                _etcd.Disconnect(one.Name);
                _etcd.Time.After(duration, () => _etcd.Reconnect(one.Name));
                break;
            case 5:
                _etcd.ChangeLeader(TimeSpan.FromMilliseconds(_random.Next(2_000)));
                break;
            case 6 or 7:
                _etcd.CutStreams(one.Name, streamsOnly: _random.Next(2) == 0);
                _etcd.CompactAsAnotherClient();
                break;
        }
    }

    private void Step(TimeSpan by)
    {
        _etcd.Time.Advance(by);
        foreach ((SimulatedProcess process, _) in
            _draining.Where(one => one.Drained.IsCompleted && !one.Process.IsDead))
        {
            process.Kill();
        }

        Assert.Empty(_all.SelectMany(process => process.Loops.Faults));
    }

    private async Task CheckAsync()
    {
        Dictionary<string, Ledger> ledgers = new(StringComparer.Ordinal);
        foreach (string id in Ids())
        {
            JobStatus job = (await Jobs.GetStatusAsync(id))!;
            string? stored = job.Checkpoint;
            ledgers[id] = stored is null
                ? new Ledger(0, "")
                : JsonSerializer.Deserialize<Ledger>(stored, JsonSerializerOptions.Web)!;
            InboxStatus inbox = (await Jobs.GetInboxAsync(id))!;
            int poisoned = _transfers.Count(sent => IsSame(sent.Account, id) && sent.Transfer.Failures == Poison);
            Assert.True(
                inbox is { Commands: 0, Reminders: 0 },
                $"D1 {job with { Checkpoint = null }} has not worked off {inbox}: {inbox.Entries.FirstOrDefault()}");
            string errors = string.Join(", ", inbox.Entries.Select(entry => $"{entry.Id} {entry.LastError}"));
            Assert.True(inbox.DeadLetters == poisoned, $"D5 {inbox} should have {poisoned} dead letters: {errors}");
        }

        foreach ((string id, Ledger ledger) in ledgers)
        {
            CheckCommands(id, ledger);
            CheckCreditsOf(ledger, ledgers);
            CheckReminders(id, ledger);
        }

        Assert.True(ledgers.Values.Sum(ledger => ledger.Balance) == 0, "D2 money has appeared or vanished");
        Assert.True(_bank.Early.Count == 0, $"D4 reminders came early: {string.Join(' ', _bank.Early)}");
        await CheckDeletionAsync();
    }

    private void CheckCommands(string id, Ledger ledger)
    {
        string? twice = ledger.Applied.CountBy(what => what).FirstOrDefault(count => count.Value > 1).Key;
        Assert.True(twice is null, $"D2 {id} has applied {twice} twice");
        Sent[] good = [.. _transfers.Where(sent => sent.Transfer.Failures != Poison)];
        string[] missing =
        [
            .. good.Where(sent => IsSame(sent.Account, id)).Select(sent => $"t{sent.Transfer.Number}")
                .Concat(good.Where(sent => IsSame(sent.Transfer.To, id)).Select(sent => $"c{sent.Transfer.Number}"))
                .Except(ledger.Applied),
        ];
        Assert.True(missing.Length == 0, $"D1 {id} lacks {string.Join(' ', missing)}");

        // A command that was confirmed before another was first sent has the earlier commit.
        TimeSpan latestSend = TimeSpan.Zero;
        foreach (Sent sent in TransfersOf(ledger, 't'))
        {
            Assert.False(sent.ConfirmedAt < latestSend, $"D3 {id} has applied t{sent.Transfer.Number} too late");
            latestSend = sent.SentAt > latestSend ? sent.SentAt : latestSend;
        }
    }

    private void CheckCreditsOf(Ledger source, Dictionary<string, Ledger> ledgers)
    {
        foreach (IGrouping<string, Sent> debits in TransfersOf(source, 't').GroupBy(sent => sent.Transfer.To))
        {
            Assert.True(
                TransfersOf(ledgers[debits.Key], 'c').Intersect(debits).SequenceEqual(debits),
                $"D3 {debits.Key} has not applied the credits in the order of their debits");
        }
    }

    private void CheckReminders(string id, Ledger ledger)
    {
        foreach (Reminder reminder in _reminders.Where(reminder => IsSame(reminder.Account, id)))
        {
            string name = $"w{reminder.Wake.Number}.";
            int fired = ledger.Applied.Count(what => what.StartsWith(name, StringComparison.Ordinal));
            Assert.False(reminder.WasCancelledInTime && fired > 0, $"D4 {name} has fired after it was cancelled");
            Assert.False(
                reminder is { Stored.IsCompletedSuccessfully: true, WasTouched: false }
                    && fired != reminder.Wake.Repeats + 1,
                $"D4 {name} has fired {fired} times instead of {reminder.Wake.Repeats + 1}");
        }
    }

    private async Task CheckDeletionAsync()
    {
        foreach (string id in Ids())
        {
            await Jobs.ScheduleAsync(id, "later", new Credit(0), _etcd.Time.GetUtcNow().AddDays(1));
            await Jobs.DeleteAsync(id);
        }

        Step(TimeSpan.FromSeconds(5));
        RangeResponse left = _etcd.Time.Run(
            () => Live[0].Etcd.Kv.RangeAsync(Op.Get(KeyRange.EntireStore).RequestRange).AsTask());
        string? stray = left.Kvs.Select(kv => kv.Key.ToStringUtf8())
            .FirstOrDefault(key => key.Contains($"/{Kind}/", StringComparison.Ordinal));
        Assert.True(stray is null, $"D6 {stray} is left");
    }

    private IEnumerable<Sent> TransfersOf(Ledger ledger, char prefix) => ledger.Applied
        .Where(what => what[0] == prefix).Select(what => _transfers[int.Parse(what.AsSpan(1), provider: null) - 1]);

    private sealed class Sent(string account, Transfer transfer, TimeSpan sentAt)
    {
        public string Account => account;

        public Transfer Transfer => transfer;

        public TimeSpan SentAt => sentAt;

        public SimulatedProcess? From { get; set; }

        public Task? Call { get; set; }

        public TimeSpan? ConfirmedAt { get; set; }
    }

    private sealed record Reminder(string Account, Wake Wake, Task Stored)
    {
        public bool WasTouched { get; set; }

        public bool WasCancelledInTime { get; set; }
    }
}
