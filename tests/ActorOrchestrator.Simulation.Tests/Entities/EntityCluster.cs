using ActorOrchestrator.Context;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Simulation.Tests.Durable;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>A cluster whose entities append the text of each command to their state, and then do what the test says.
/// Everything but the actor is production code.</summary>
internal sealed class EntityCluster : IAsyncDisposable
{
    public const string Kind = "logs";

    private readonly List<EntityBehavior<List<string>>> _active = [];

    public TestCluster Cluster { get; private set; } = null!;

    public IEntities<List<string>> Client =>
        Cluster.Members.First(member => member.IsRunning).Process.Entities<List<string>>();

    /// <summary>As <c>ao</c> has it.</summary>
    public JobClient Jobs =>
        field ??= new(Cluster.Etcd.CreateClient("tool"), KeyPrefix.Of(Mailroom.Root.Split("__ao__")[0]));

    public DateTimeOffset Now => Cluster.Time.GetUtcNow();

    public Action<EntityBehavior<List<string>>, string> OnAppend { get; set; } = (_, _) => { };

    public Func<EntityBehavior<List<string>>, string, Task> OnAwait { get; set; } = (_, _) => Task.CompletedTask;

    /// <summary>Can add further handlers.</summary>
    public Action<EntityBehavior<List<string>>> OnActivated { get; set; } = _ => { };

    public int Active => _active.Count;

    /// <summary>In the processes that are alive.</summary>
    public IEnumerable<string> ActiveIds =>
        from entity in _active
        where Cluster.Members.Any(member => ReferenceEquals(member.Process.Setting, entity.Setting))
        select entity.Id;

    public int Activations { get; private set; }

    public int MostActive { get; private set; }

    public static async Task<EntityCluster> StartAsync(
        Action<EntityOptions<List<string>>>? configure = null, int members = 1, ModelEtcdOptions? etcd = null,
        Action<OrchestratorOptions>? options = null, IServiceProvider? services = null)
    {
        var started = new EntityCluster();
        started.Cluster = await TestCluster.StartAsync(services, members, etcd: etcd, configure: o =>
        {
            EntityKind.AddTo<List<string>>(o, Kind, Configure, behavior => new Instance(started, behavior));
            options?.Invoke(o);
        });
        await started.WaitAsync(2);
        return started;

        void Configure(EntityOptions<List<string>> entities)
        {
            entities.Partitions = members;
            configure?.Invoke(entities);
        }
    }

    public Task WaitAsync(double seconds) => Cluster.AdvanceAsync(TimeSpan.FromSeconds(seconds));

    public T Run<T>(Func<IEntities<List<string>>, Task<T>> call) => Cluster.Time.Run(() => call(Client));

    /// <returns>The number of texts that the entity has afterwards.</returns>
    public int Call(string entity, string text, string? id = null) =>
        Run(client => client.CallAsync<int>(entity, new Append(text), id));

    public bool Enqueue(string entity, object command, string? id = null) =>
        Run(client => client.EnqueueAsync(entity, command, id));

    /// <summary>Starts calls at one instant, and waits for all of them.</summary>
    public Task<int>[] CallTogether(IEnumerable<(string Entity, object Command)> commands)
    {
        Task<int>[] calls = [];
        Cluster.Time.Inside(() => calls = [.. commands.Select(one => Client.CallAsync<int>(one.Entity, one.Command))]);
        Cluster.Time.RunUntil(() => Array.TrueForAll(calls, call => call.IsCompleted));
        return calls;
    }

    public string StateOf(string entity) => string.Join(' ', Run(client => client.GetStateAsync(entity)) ?? []);

    public InboxStatus InboxOf(string entity) => Run(client => client.GetInboxAsync(entity));

    public T Repair<T>(Func<EntityRepairClient, Task<T>> change) =>
        Cluster.Time.Run(() => change(new EntityStoreClient(Jobs.Inboxes, Kind).Repairs));

    /// <summary>Moves the wall clock, and waits for the timers that notice it.</summary>
    public Task SkipAsync(TimeSpan time)
    {
        Cluster.Time.JumpWallClock(time);
        return WaitAsync(30);
    }

    public void SetClockAhead(int member, TimeSpan time) =>
        Cluster.Etcd.ClockOf(Cluster.Members[member].Name).Jump(time);

    /// <summary>An entity that the first member runs, or one that it does not run.</summary>
    public string FindEntity(bool isLocal) => Enumerable.Range(0, 100).Select(number => $"e{number}").First(id =>
        Cluster.Members[0].Process.Setting.Entities.Partitions.Find(Kind, EntityHash.Of(id)) is not null == isLocal);

    /// <summary>Starts a call, which completes when the time moves.</summary>
    public Task<int> Begin(string entity, object command, string? id = null)
    {
        Task<int> call = null!;
        Cluster.Time.Inside(() => call = Client.CallAsync<int>(entity, command, id));
        return call;
    }

    public KeyValue[] Keys(string prefix)
    {
        IEtcdClient etcd = Cluster.Members.First(member => member.IsRunning).Etcd;
        return [.. Cluster.Time.Run(() => etcd.Kv.GetAsync(KeyRange.Prefix(Mailroom.Root + prefix)).AsTask()).Kvs];
    }

    public void Put(string key, string value) =>
        Cluster.Time.Run(() => Cluster.Members[0].Etcd.Kv.PutAsync(Mailroom.Root + key, value).AsTask());

    /// <summary>As the leader does it.</summary>
    public JobSummary Summarize() => Cluster.Time.Run(async () =>
    {
        OrchestratorSetting setting = Cluster.Members[0].Process.Setting;
        using var index = new JobIndexClient(setting.Etcd, new JobKeys(setting.Reserved.Root), setting.Time);
        return await index.SummarizeAsync(Cluster.Etcd.Revision, InboxLimits.Of(setting.Options), default);
    });

    public ValueTask DisposeAsync() => Cluster.DisposeAsync();

    private sealed class Instance : IEntityInstance
    {
        private readonly EntityCluster _test;
        private readonly EntityBehavior<List<string>> _entity;

        public Instance(EntityCluster test, EntityBehavior<List<string>> entity)
        {
            _test = test;
            _entity = entity;
            test._active.Add(entity);
            test.MostActive = Math.Max(test.MostActive, test.Active);
            test.Activations++;
            entity.SetInitial([]);
            entity.Add<Length, int>(_ => new(entity.State.Count), isAsynchronous: false);
            entity.Add<Append, int>(OnAppend, isAsynchronous: false);
            entity.Add<AppendLater, int>(OnAppendLaterAsync, isAsynchronous: true);
            entity.RunAhead<Length>();
            entity.RunAhead<Append>();
            test.OnActivated(entity);
        }

        public Task<TurnResult> HandleAsync(Turn turn) => _entity.HandleAsync(turn);

        public void Stop() => _test._active.Remove(_entity);

        private ValueTask<int> OnAppend(Append command)
        {
            _entity.State.Add(command.Text);
            _test.OnAppend(_entity, command.Text);
            return new(_entity.State.Count);
        }

        private async ValueTask<int> OnAppendLaterAsync(AppendLater command)
        {
            await _test.OnAwait(_entity, command.Text).ConfigureAwait(false);
            _entity.State.Add(command.Text);
            return _entity.State.Count;
        }
    }
}

internal sealed record Append(string Text) : IEntityCommand<List<string>, int>;

internal sealed record AppendLater(string Text) : IEntityCommand<List<string>, int>;

internal sealed record Length;
