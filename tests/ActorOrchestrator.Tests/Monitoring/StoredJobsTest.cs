using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>An etcd in memory with a leader's workload and a reader, into which tests write the keys of jobs.</summary>
public abstract class StoredJobsTest
{
    private protected const string Jobs = "/app/__ao__/jobs/";
    private protected const string LeaderKey = "/app/__ao__/owner/1";

    private protected ModelEtcd Model { get; } = new(new ModelEtcdOptions());

    private protected IEtcdClient Client { get; private set; } = null!;

    private protected JobSummaryReader Reader { get; private set; } = null!;

    private protected DateTimeOffset Now => Model.Time.GetUtcNow();

    private JobsWorkload Workload { get; set; } = null!;

    private protected static string[] AlertsOf(WorkloadReport report) =>
        [.. report.Alerts.Select(alert => $"{alert.Severity} {alert.Subject} {alert.Code}")];

    private protected void Run(Func<Task> test, InboxLimits? limits = null) => Model.Time.Run(
        async () =>
        {
            await using IEtcdClient client = Model.CreateClient("test");
            await using IEtcdClient monitor = Model.CreateClient("monitor");
            await client.Kv.PutAsync(LeaderKey, "");
            var term = new FenceToken(EtcdKey.Of(LeaderKey), Model.Revision, LeaseId: 1);
            var keys = new JobKeys("/app/__ao__/");
            using var workload = new JobsWorkload(monitor, keys, limits ?? InboxLimits.Default, term, Model.Time);
            using var reader = new JobSummaryReader(monitor, keys, Model.Time);
            (Client, Workload, Reader) = (client, workload, reader);
            await test();
        },
        limit: TimeSpan.FromHours(4));

    /// <summary>One poll of the leader, after the events of earlier writes have arrived.</summary>
    private protected async Task<WorkloadReport> ReadAsync(int afterSeconds = 0)
    {
        await Task.Delay(TimeSpan.FromSeconds(afterSeconds + 0.1), Model.Time);
        return await Workload.ReadAsync(Model.Revision, CancellationToken.None);
    }

    /// <summary>One poll of the dashboard.</summary>
    private protected async Task<JobSummary> LookAsync()
    {
        await Task.Delay(TimeSpan.FromSeconds(0.1), Model.Time);
        return await Reader.ReadAsync(Model.Revision, CancellationToken.None);
    }

    /// <summary>How many keys etcd walks for the reads of a step, and how many of them it sends.</summary>
    private protected async Task<(long Walked, int Sent)> KeysOfAsync(Func<Task> step)
    {
        int before = Model.History.Calls.Length;
        await step();
        Assert.Equal(0, Model.History.Dropped);
        object?[] responses = [.. Model.History.Calls.Skip(before).Select(call => call.Response)];
        IEnumerable<ResponseOp> parts = responses.OfType<TxnResponse>().SelectMany(txn => txn.Responses);
        RangeResponse[] reads = [.. responses.Concat(parts.Select(part => part.ResponseRange)).OfType<RangeResponse>()];
        return (reads.Sum(read => read.Count), reads.Sum(read => read.Kvs.Count));
    }

    private protected async Task AddJobAsync(string path, string spec = "{}")
    {
        await Client.Kv.PutAsync($"{Jobs}plan/spec/{path}", $"{spec}\n1");
        await Client.Kv.PutAsync($"{Jobs}cursor/{path}/tail", "");
        if (spec is "{}")
        {
            await Client.Kv.PutAsync($"{Jobs}plan/claim/{path}", """{"member":"n1"}""");
        }
    }

    /// <summary>Running jobs from k/1000 on, each with a distant reminder.</summary>
    private protected async Task AddIdleJobsAsync(int count)
    {
        string reminder = InboxKeys.ReminderName(Now.AddDays(30), "1-1");
        foreach (int[] ids in Enumerable.Range(1_000, count).Chunk(100))
        {
            await PutAllAsync(id => $"plan/spec/k/{id}", "{}\n1");
            await PutAllAsync(id => $"plan/claim/k/{id}", """{"member":"n1"}""");
            await PutAllAsync(id => $"cursor/k/{id}/tail", "");
            await PutAllAsync(id => $"inbox/k/{id}/{reminder}", Message());

            async Task PutAllAsync(Func<int, string> keyOf, string value) =>
                await Txn.Of([.. ids.Select(id => Op.Put(Jobs + keyOf(id), value))]).CommitAsync(Client.Kv);
        }
    }

    private protected Task AddCommandAsync(string path) => AddEntryAsync(path, InboxKeys.CommandName(1, "1-1"));

    private protected Task AddReminderAsync(string path, DateTimeOffset dueAt) =>
        AddEntryAsync(path, InboxKeys.ReminderName(dueAt, "1-1"));

    private protected async Task AddEntryAsync(string path, string name) =>
        await Client.Kv.PutAsync($"{Jobs}inbox/{path}/{name}", Message());

    private string Message() => $$"""{"version":1,"type":"Charge","storedAt":"{{Now:O}}"}""" + "\n{}";
}
