using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>A cluster whose jobs record the notes that they get, and then do what the test says.</summary>
internal sealed class Mailroom : IAsyncDisposable
{
    public const string Kind = "boxes";
    public const string Root = "/simulated/__ao__/jobs/";

    public static TimeSpan Second { get; } = TimeSpan.FromSeconds(1);

    public TestCluster Cluster { get; private set; } = null!;

    public IJobs<int> Jobs => Cluster.Members.First(member => member.IsRunning).Jobs<int>();

    /// <summary>The same without waiting, for calls that are to overlap.</summary>
    public IJobs<int> Concurrent => Cluster.Members.First(member => member.IsRunning).Process.Jobs<int>();

    public DateTimeOffset Now => Cluster.Time.GetUtcNow();

    /// <summary>Every attempt, with the time of its process.</summary>
    public List<(string Job, IDelivery Delivery, DateTimeOffset At)> Attempts { get; } = [];

    public string[] Texts => [.. Attempts.Select(attempt => ((Note)attempt.Delivery.Message).Text)];

    /// <summary>By default it counts the delivery in the checkpoint, and acknowledges it.</summary>
    public Func<IJob<int, int>, IDelivery, Task> Handle { get; set; } = Count;

    public static Task Count(IJob<int, int> job, IDelivery delivery) => job.SaveAsync(job.LastCheckpoint + 1, delivery);

    /// <summary>Starts with the running jobs a and b.</summary>
    public static async Task<Mailroom> StartAsync(
        Action<JobOptions<int>>? configure = null, int members = 1, Action<OrchestratorOptions>? options = null,
        ModelEtcdOptions? etcd = null)
    {
        var room = new Mailroom();
        room.Cluster = await TestCluster.StartAsync(members, etcd: etcd, configure: o =>
        {
            o.AddJobs<int, int>(Kind, room.RunAsync, configure).AddMessage<Note>();
            options?.Invoke(o);
        });
        await room.Jobs.PutAsync("a", 0);
        await room.Jobs.PutAsync("b", 0);
        await room.WaitAsync(5);
        return room;
    }

    public Task WaitAsync(double seconds) => Cluster.AdvanceAsync(Second * seconds);

    public async Task PauseAsync(string id)
    {
        await Jobs.PauseAsync(id);
        await WaitAsync(1);
    }

    public async Task<int> CountedAsync(string id = "a") =>
        int.Parse((await Jobs.GetStatusAsync(id))!.Checkpoint ?? "0", provider: null);

    public async Task<(long Commands, long Reminders, long DeadLetters)> SizeAsync(string id = "a")
    {
        InboxStatus inbox = (await Jobs.GetInboxAsync(id))!;
        return (inbox.Commands, inbox.Reminders, inbox.DeadLetters);
    }

    /// <summary>Starts calls at one instant, and waits for all of them.</summary>
    public Task<T>[] Together<T>(int count, Func<int, Task<T>> call)
    {
        Task<T>[] calls = [];
        Cluster.Time.Inside(() => calls = [.. Enumerable.Range(0, count).Select(call)]);
        Cluster.Time.RunUntil(() => Array.TrueForAll(calls, one => one.IsCompleted));
        return calls;
    }

    public string[] Keys(string prefix) =>
    [
        .. Cluster.Time.Run(() => Cluster.Members[0].Etcd.Kv.GetAsync(KeyRange.Prefix(Root + prefix)).AsTask()).Kvs
            .Select(kv => kv.Key.ToStringUtf8()[Root.Length..]),
    ];

    public void Write(params RequestOp[] operations) => Cluster.Time.Run(
        () => Cluster.Members[0].Etcd.Kv.TxnAsync(new TxnRequest { Success = { operations } }).AsTask());

    public ValueTask DisposeAsync() => Cluster.DisposeAsync();

    private async Task RunAsync(IJob<int, int> job)
    {
        while (await job.ReceiveAsync() is { } delivery)
        {
            Attempts.Add((job.Id, delivery, job.Time.GetUtcNow()));
            await Handle(job, delivery);
        }
    }
}

internal sealed record Note(string Text);
