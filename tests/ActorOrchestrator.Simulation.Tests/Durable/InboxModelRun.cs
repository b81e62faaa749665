using System.Text.Json;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>Gives a cluster and an <see cref="InboxModel"/> the same random steps, and compares them after each.
/// </summary>
/// <remarks>The wall clocks jump by whole days, and retries and reminders come due in the middle of a jump. So the
/// seconds that the cluster needs for a step never decide an outcome.</remarks>
internal sealed class InboxModelRun(int seed)
{
    private const int Steps = 120;
    private const int MaxDeliveries = 3;

    private static readonly TimeSpan HalfDay = TimeSpan.FromHours(12);

    private readonly Random _random = new(seed);
    private readonly InboxModel _model = new(MaxDeliveries, HalfDay);
    private readonly List<string> _history = [];
    private TestCluster _cluster = null!;
    private int _days;

    private DateTimeOffset Now => _cluster.Time.GetUtcNow().AddDays(_days);

    private IJobs<int> Jobs => _cluster.Members[_random.Next(2)].Jobs<int>();

    /// <returns>How many messages were applied.</returns>
    public async Task<int> RunAsync()
    {
        FaultPlan faults = new FaultPlan(seed, [])
            .With(new FaultTrigger.Chance(0.03), new Fault.DropResponse(), new FaultMatch(Method: "Txn"))
            .With(
                new FaultTrigger.Chance(0.3), new Fault.WatchDelay(Mailroom.Second),
                new FaultMatch(KeyPrefix: $"{Mailroom.Root}inbox/"));
        await using TestCluster cluster = _cluster = await TestCluster.StartAsync(
            2, etcd: new() { Faults = faults, HistoryMax = 0 }, configure: Configure);
        await Jobs.PutAsync("a", 0);
        for (int step = 0; step < Steps; step++)
        {
            _history.Add(_random.Next(3) == 0 ? await OperateAsync() : await UseAsync(step));
            await SettleAsync();
            await CompareAsync();
        }

        return _model.Applied.Count;
    }

    private static string TextOf(InboxEntry entry) =>
        JsonSerializer.Deserialize<Note>(entry.Body, JsonSerializerOptions.Web)!.Text;

    private string OneOf(params string[] choices) => choices[_random.Next(choices.Length)];

    private void Configure(OrchestratorOptions options) =>
        options.AddMessage<Note>().AddJobs<int, string>(Mailroom.Kind, HandleAsync, jobs =>
        {
            jobs.MaxDeliveries = MaxDeliveries;
            jobs.RedeliveryDelay = HalfDay;
        });

    private async Task HandleAsync(IJob<int, string> job)
    {
        string applied = job.Checkpoint ?? "";
        while (await job.ReceiveAsync() is { } delivery)
        {
            string text = ((Note)delivery.Message).Text;
            string[] words = text.Split(' ');
            applied += $"{text},";
            if (words[0] is "reject")
            {
                throw new PermanentFailureException("rejected");
            }

            if (words[0] is "save-first")
            {
                await job.SaveAsync(applied);
            }

            if (_model.IsProviderDown && words[0] is "charge" or "save-first")
            {
                throw new IOException("The provider is down.");
            }

            JobChanges changes = new JobChanges().Acknowledge(delivery);
            await job.SaveAsync(applied, words[0] is "cancel" ? changes.CancelReminder(words[1]) : changes);
        }
    }

    private async Task<string> UseAsync(int step)
    {
        string name = OneOf("x", "y", "z");
        string action = OneOf("charge", "charge", "charge", "note", "save-first", "reject", $"cancel {name}");
        string text = $"{action} {step}";
        switch (_random.Next(10))
        {
            case < 3:
                _model.Enqueue(text, Now);
                await Jobs.EnqueueAsync("a", new Note(text));
                return $"enqueue {text}";
            case < 6:
                DateTimeOffset dueAt = Now.AddDays(_random.Next(3)) - HalfDay;
                _model.Schedule(name, text, dueAt, Now);
                await Jobs.ScheduleAsync("a", name, new Note(text), dueAt);
                return $"schedule {name} for {dueAt:s}: {text}";
            case 6:
                Assert.Equal(_model.Cancel(name), await Jobs.CancelReminderAsync("a", name));
                return $"cancel {name}";
            case 7:
                _model.IsProviderDown = !_model.IsProviderDown;
                return $"provider is down: {_model.IsProviderDown}";
            default:
                _days++;
                _cluster.Members.ToList().ForEach(member => _cluster.Etcd.ClockOf(member.Name).Jump(2 * HalfDay));
                return $"it is {Now:s}";
        }
    }

    private async Task<string> OperateAsync()
    {
        string action = OneOf("pause", "resume", "resume", "retry", "retry now", "discard", "discard all", "crash");
        switch (action)
        {
            case "pause" or "resume":
                await PauseAsync(action is "pause");
                break;
            case "retry":
                // It takes several commits, between which a running job would deliver.
                await PauseAsync(isPaused: true);
                await SettleAsync();
                Assert.Equal(_model.RetryDeadLetters(Now), await Jobs.RetryAllDeadLettersAsync());
                await PauseAsync(isPaused: false);
                break;
            case "retry now":
                _model.RetryNow();
                await Jobs.RetryNowAsync(_random.Next(2) == 0 ? "a" : null);
                break;
            case "discard" when (await Jobs.GetInboxAsync("a"))!.Entries is { IsEmpty: false } entries:
                InboxEntry entry = entries[_random.Next(entries.Length)];
                _model.Discard(TextOf(entry));
                Exception? failure = await Record.ExceptionAsync(() => Jobs.DiscardDeadLettersAsync("a", entry.Key));
                Assert.True(failure is null or JobException { IsOutcomeUnknown: true }, $"{failure}");
                return $"discard {TextOf(entry)}";
            case "discard all":
                Assert.Equal(_model.DiscardDeadLetters(), await Jobs.DiscardAllDeadLettersAsync());
                break;
            case "crash":
                TestMember member = _cluster.Members[_random.Next(2)];
                long? token = (await Jobs.GetStatusAsync("a"))!.Token;
                await _cluster.KillAsync(member);
                await _cluster.RestartAsync(member);
                await SettleAsync();
                if (token != (await Jobs.GetStatusAsync("a"))!.Token)
                {
                    _model.ChangeOwner();
                }

                break;
        }

        return action;
    }

    private Task PauseAsync(bool isPaused)
    {
        _model.IsPaused = isPaused;
        if (isPaused)
        {
            _model.ChangeOwner();
        }

        return isPaused ? Jobs.PauseAsync("a") : Jobs.ResumeAsync("a");
    }

    private Task SettleAsync()
    {
        _model.Run(Now);
        return _cluster.AdvanceAsync(Mailroom.Second * 45);
    }

    private async Task CompareAsync()
    {
        string checkpoint = (await Jobs.GetStatusAsync("a"))!.Checkpoint ?? "";
        IEnumerable<string> listing = (await Jobs.GetInboxAsync("a"))!.Entries
            .Select(entry => $"{entry.State} {TextOf(entry)} {entry.Attempts}");
        string expected = Describe(string.Join(',', _model.Applied), _model.Listing);
        string actual = Describe(checkpoint.Trim('"', ','), listing);
        Assert.True(
            expected.Equals(actual, StringComparison.Ordinal),
            $"D7 after {string.Join("; ", _history.TakeLast(25))}\nmodel:   {expected}\ncluster: {actual}");

        static string Describe(string applied, IEnumerable<string> entries) =>
            $"{applied} | {string.Join(", ", entries.Order(StringComparer.Ordinal))}";
    }
}
