using System.Runtime.CompilerServices;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Messaging;
using ActorOrchestrator.Testing.Calendar;
using ActorOrchestrator.Testing.Hosting;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Testing;

/// <summary>Several hosts of an application in one test: real actor systems, in real time, on one etcd in memory.
/// </summary>
/// <remarks>
/// <para>The application's own code registers its services. Whichever etcd it chooses, its orchestrators use the one in
/// memory, and so does an <see cref="IEtcdClient"/> of its container; an embedded etcd is not started. A host's name is
/// its member id.</para>
/// <para>A fault does not wait for a lease to expire. The victim's sessions end locally, its jobs
/// end, and only then do its leases go: the order of a real fault, without the seconds.</para>
/// <para>Start, stop and faults are awaited one after the other. Each wait ends after <see cref="Timeout"/> with a
/// <see cref="TimeoutException"/> that has the state and the last warnings of each host.</para>
/// </remarks>
/// <example><code>
/// await using var hosts = new TestHosts(services => services.AddShop());
/// await hosts.StartAsync("a", "b");
/// await hosts["a"].Services.GetRequiredService&lt;IJobs&lt;Tenant&gt;&gt;().PutAsync("ann", new Tenant("Ann"));
/// await hosts.KillAsync(await hosts.WhereIsAsync("ann"));
/// TestHost next = await hosts.WhereIsAsync("ann");
/// </code></example>
public sealed class TestHosts : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5);

    private readonly Func<Action<IServiceCollection>, IServiceProvider> _build;
    private readonly MemoryEtcd _etcd = new();
    private readonly CalendarClock _clock = new();
    private ImmutableList<TestHost> _hosts = [];

    /// <summary>Prepares generic hosts, without configuration files or a console. None runs yet.</summary>
    /// <param name="configure">The application's registration; called for each host that starts.</param>
    public TestHosts(Action<IServiceCollection> configure)
        : this(GenericHost(configure))
    {
    }

    private TestHosts(Func<Action<IServiceCollection>, IServiceProvider> build)
    {
        _build = build;
        Etcd = MemoryEtcd.ClientOf(_etcd.OpenTransport());
    }

    /// <summary>How long each wait may take.</summary>
    /// <value>The default is 30 seconds.</value>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>A client for the test itself, which no fault affects.</summary>
    public IEtcdClient Etcd { get; }

    /// <summary>The <see cref="TimeProvider"/> of each host that registers none of its own: the machine's, plus what
    /// <see cref="AdvanceCalendarAsync"/> has skipped.</summary>
    public TimeProvider Time => _clock;

    /// <summary>The hosts that run, also those that are cut off, in the order of their starts.</summary>
    public IReadOnlyList<TestHost> Running => [.. _hosts.Where(host => host.IsRunning)];

    private IEnumerable<TestHost> Connected => Running.Where(host => !host.Link.IsCut);

    /// <summary>The running host of this name.</summary>
    /// <exception cref="KeyNotFoundException">There is none.</exception>
    public TestHost this[string name] => Find(name) ?? throw new KeyNotFoundException(
        $"No host {name} runs. These do: [{string.Join(", ", Running)}].");

    /// <summary>Prepares hosts that the test builds, such as those of an ASP.NET Core application. None runs yet.
    /// </summary>
    /// <param name="build">Builds one host, and returns its services. It calls the action that it gets after the
    /// application's own registration. It may start the host, but must not dispose of it.</param>
    /// <example><code>
    /// await using TestHosts hosts = TestHosts.Of(prepare => new WebApplicationFactory&lt;Program&gt;()
    ///     .WithWebHostBuilder(web => web.ConfigureServices(prepare)).Services);
    /// </code></example>
    public static TestHosts Of(Func<Action<IServiceCollection>, IServiceProvider> build)
    {
        ArgumentNullException.ThrowIfNull(build);
        return new TestHosts(build);
    }

    /// <summary>Starts a single host, whose actors run in the actor system of a TestKit.</summary>
    /// <param name="system">Such as <c>Sys</c>. It outlives the host.</param>
    /// <param name="configure">Adds entities or jobs as the application does. It need not choose an etcd.</param>
    /// <param name="services">Registers what their constructors ask for.</param>
    public static async Task<TestHosts> StartOneAsync(
        ActorSystem system, Action<OrchestratorOptions> configure, Action<IServiceCollection>? services = null)
    {
        ArgumentNullException.ThrowIfNull(system);
        ArgumentNullException.ThrowIfNull(configure);
        TestHosts hosts = null!;
        hosts = new TestHosts(Register);
        try
        {
            await hosts.StartAsync("test").ConfigureAwait(false);
            return hosts;
        }
        catch
        {
            await hosts.DisposeAsync().ConfigureAwait(false);
            throw;
        }

        void Register(IServiceCollection container)
        {
            services?.Invoke(container);
            container.AddSingleton(system).AddSingleton<ILoggerProvider>(new TestJobSetting.AkkaLog(() => system))
                .AddActorOrchestrator("test", options => configure(options.UseEtcd(hosts.Etcd)));
        }
    }

    /// <summary>Calls entities through the first connected host that has their kind, so it works across faults.
    /// </summary>
    /// <param name="kind">Null if only one kind has this state.</param>
    public IEntities<TState> Entities<TState>(string? kind = null)
    {
        return new EntityClient<TState>(FindSenders, kind) { FollowsHosts = true };

        IEnumerable<(OrchestratorSetting, MessageSender)> FindSenders() => Connected.Where(HasKind).Take(1)
            .SelectMany(host => host.Orchestrators).Select(one => (one.Setting, one.Sender));

        bool HasKind(TestHost host) => host.Orchestrators.SelectMany(one => one.Setting.Options.Jobs).Any(added =>
            added.Entities is EntityOptions<TState> && added.Name.Equals(kind ?? added.Name, StringComparison.Ordinal));
    }

    /// <summary>Starts hosts, one after the other, and waits until each is a member.</summary>
    /// <param name="names">Letters, digits and hyphens. That of a host that was stopped or killed may be used again.
    /// </param>
    /// <exception cref="ArgumentException">There is no name, or one is not usable or taken.</exception>
    public async Task StartAsync(params string[] names)
    {
        ArgumentNullException.ThrowIfNull(names);
        if (names.Length == 0)
        {
            throw new ArgumentException("Name the hosts: StartAsync(\"a\", \"b\").", nameof(names));
        }

        foreach (string name in names)
        {
            if (name is not { Length: > 0 and <= 128 } || !name.All(one => char.IsAsciiLetterOrDigit(one) || one is '-')
                || Find(name) is not null)
            {
                throw new ArgumentException(
                    $"A host cannot be called \"{name}\". Allowed: up to 128 letters, digits and hyphens, and not the "
                    + "name of a host that runs.",
                    nameof(names));
            }

            var host = new TestHost(name, _etcd.OpenTransport(), _clock);
            _hosts = _hosts.Add(host);
            await WaitAsync(host.StartAsync(_build), $"{name} starts").ConfigureAwait(false);
            await UntilJoinedAsync(host).ConfigureAwait(false);
        }
    }

    /// <summary>Stops a host in order, as SIGTERM does: its jobs are asked to stop, can save, and are handed over.
    /// Its other services stop after that.</summary>
    public Task StopAsync(TestHost host) => EndAsync(Own(host));

    /// <summary>Ends a host as SIGKILL does: no actor gets <see cref="StopJob"/>, and nothing is saved any more.
    /// </summary>
    /// <remarks>Code in this process cannot be killed. So <see cref="IJob.Lost"/> fires, actors get their
    /// <c>PostStop</c>, and the host's services are stopped and disposed of, all without etcd.</remarks>
    public async Task KillAsync(TestHost host)
    {
        await CutOffAsync(host).ConfigureAwait(false);
        await EndAsync(host).ConfigureAwait(false);
    }

    /// <summary>Cuts a host off from etcd until <see cref="HealAsync"/>, for longer than its session lasts. When this
    /// returns, its jobs have ended, and others can take them and the leadership.</summary>
    public async Task CutOffAsync(TestHost host)
    {
        long[] leases = Own(host).EndSessions();
        string ended = $"the jobs of {host} end; each must return when IJob.Lost fires";
        foreach (HostedOrchestrator orchestrator in host.Orchestrators)
        {
            await WaitAsync(orchestrator.FlushAsync(), ended).ConfigureAwait(false);
            await UntilAsync(() => orchestrator.Instances == 0, ended).ConfigureAwait(false);
        }

        foreach (long lease in leases)
        {
            await RevokeAsync(lease).ConfigureAwait(false);
            host.Link.Forget(lease);
        }
    }

    /// <summary>Connects a host again, and waits until it is a member with a new session.</summary>
    public Task HealAsync(TestHost host)
    {
        Own(host).Link.Heal();
        return UntilJoinedAsync(host);
    }

    /// <summary>Ends the session of a host, and waits until it has a new one. Its jobs are lost, and start again with
    /// larger tokens, there or elsewhere.</summary>
    public async Task ExpireSessionAsync(TestHost host)
    {
        await CutOffAsync(host).ConfigureAwait(false);
        await HealAsync(host).ConfigureAwait(false);
    }

    /// <summary>Waits until a host runs a job, or the partition of an entity, and returns that host.</summary>
    /// <remarks>Two seconds after the members have changed, jobs may move for balance.
    /// <see cref="IJobs{TValue}.MoveAsync"/> keeps one in its place.</remarks>
    /// <param name="id">As it was put.</param>
    /// <param name="kind">As in <c>AddJobs</c> or <c>AddEntities</c>; null if only one kind has this id.</param>
    /// <exception cref="InvalidOperationException">Several kinds have it.</exception>
    public async Task<TestHost> WhereIsAsync(string id, string? kind = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(id);
        JobStatus? job = null;
        TestHost? found = null;
        await PollAsync(
            async () =>
            {
                job = await ReadAsync(id, kind).ConfigureAwait(false);
                found = job is { State: JobState.Running, Member: { } member } ? Find(member) : null;
                return found is { Link.IsCut: false };
            },
            () => $"a host runs the job {id}. " + (job is null
                ? "There is no such job"
                : $"It is {job.State}: {job.LastError ?? job.Reason}")).ConfigureAwait(false);
        return found!;
    }

    /// <summary>Waits until a host leads, and returns it.</summary>
    /// <param name="orchestrator">Its name; null for the first one of each host.</param>
    public async Task<TestHost> LeaderAsync(string? orchestrator = null)
    {
        TestHost? leader = null;
        await UntilAsync(() => (leader = Connected.FirstOrDefault(Leads)) is not null, "a host leads")
            .ConfigureAwait(false);
        return leader!;

        bool Leads(TestHost host) => host.Orchestrators
            .Find(one => one.Name.Equals(orchestrator ?? one.Name, StringComparison.Ordinal))
            is { Setting.Board.IsLeader: true };
    }

    /// <summary>Waits until something holds.</summary>
    /// <param name="holds">Asked every few milliseconds.</param>
    /// <param name="what">For the message; the condition's own code by default.</param>
    public Task UntilAsync(Func<Task<bool>> holds, [CallerArgumentExpression(nameof(holds))] string what = "")
    {
        ArgumentNullException.ThrowIfNull(holds);
        return PollAsync(holds, () => what);
    }

    /// <inheritdoc cref="UntilAsync(Func{Task{bool}}, string)"/>
    public Task UntilAsync(Func<bool> holds, [CallerArgumentExpression(nameof(holds))] string what = "")
    {
        ArgumentNullException.ThrowIfNull(holds);
        return PollAsync(() => Task.FromResult(holds()), () => what);
    }

    /// <summary>Moves the wall clock of all hosts forward from one due reminder, retry or run of a schedule to the
    /// next, and waits until each is handled, including the commands that it causes.</summary>
    /// <remarks>Handlers, runs and timers take real time. Jobs that are paused, or that no connected host can run, miss
    /// their times as in an outage. A reminder that a job has not stored yet is not waited for. Entities are
    /// passivated when their idle time is over.</remarks>
    /// <param name="by">How far <see cref="Time"/> moves.</param>
    /// <exception cref="InvalidOperationException">A host has a <see cref="TimeProvider"/> of its own.</exception>
    public async Task AdvanceCalendarAsync(TimeSpan by)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(by, TimeSpan.Zero);
        List<HostedOrchestrator> all = [.. Running.SelectMany(host => host.Orchestrators)];
        if (all.Find(one => !ReferenceEquals(one.Setting.Time, _clock)) is { } other)
        {
            throw new InvalidOperationException(
                $"The host {other.Setting.MemberId} has its own TimeProvider, which AdvanceCalendarAsync cannot move. "
                + "Remove that registration in this test.");
        }

        CalendarGroup[] groups =
            CalendarGroup.Of(Connected.SelectMany(host => host.Orchestrators).Select(one => one.Setting));
        DateTimeOffset end = _clock.GetUtcNow() + by;
        var store = new StoreCopy(Etcd);
        await using ConfiguredAsyncDisposable watching = store.ConfigureAwait(false);
        while (await UntilQuietAsync(groups, store, end).ConfigureAwait(false) is { IsAtEnd: false } view)
        {
            _clock.JumpTo(view.Next);
            foreach (CalendarGroup group in groups)
            {
                // A host does this on a timer, which does not notice the jump.
                var entities = new EntityInboxKeys(group.Keys.Inbox.Root);
                await new IdExpiryClient(new EtcdCommitStore(Etcd), group.Keys.Inbox, entities)
                    .ExpireAsync(view.Next, long.MaxValue, CancellationToken.None).ConfigureAwait(false);
            }

            all.ForEach(one => one.OnClockChanged(view.KindsWithReminders));
        }
    }

    /// <summary>Stops all hosts in order, and then etcd.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await Task.WhenAll(_hosts.Select(EndAsync)).ConfigureAwait(false);
        }
        finally
        {
            await Etcd.DisposeAsync().ConfigureAwait(false);
            await _etcd.DisposeAsync().ConfigureAwait(false);
        }
    }

    private static Func<Action<IServiceCollection>, IServiceProvider> GenericHost(Action<IServiceCollection> configure)
    {
        ArgumentNullException.ThrowIfNull(configure);
        return prepare =>
        {
            HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
            configure(builder.Services);
            prepare(builder.Services);
            return builder.Build().Services;
        };
    }

    private TestHost? Find(string name) =>
        _hosts.Find(host => host.IsRunning && host.Name.Equals(name, StringComparison.Ordinal));

    private TestHost Own(TestHost host) => _hosts.Contains(host) && host.IsRunning
        ? host
        : throw new ArgumentException($"{host} is none of the hosts that run.", nameof(host));

    private async Task EndAsync(TestHost host)
    {
        try
        {
            await WaitAsync(host.StopAsync(), $"{host} stops").ConfigureAwait(false);
            await UntilAsync(() => host.Orchestrators.All(one => one.TryLeaveSystem()), $"the actors of {host} stop")
                .ConfigureAwait(false);
        }
        finally
        {
            ImmutableInterlocked.Update(ref _hosts, all => all.Remove(host));
        }
    }

    private async Task UntilJoinedAsync(TestHost host)
    {
        foreach (HostedOrchestrator orchestrator in host.Orchestrators)
        {
            await UntilAsync(() => orchestrator.HasJoinedAsync(Etcd), $"{host} is a member of {orchestrator.Name}")
                .ConfigureAwait(false);
        }
    }

    private async Task<CalendarView> UntilQuietAsync(CalendarGroup[] groups, StoreCopy store, DateTimeOffset end)
    {
        CalendarView? view = null;
        await PollAsync(IsQuietAsync, () => view?.Awaited ?? "etcd answers", () => store.Changed).ConfigureAwait(false);
        return view!;

        async Task<bool> IsQuietAsync()
        {
            var seen = new CalendarView(_clock.GetUtcNow(), end);
            Array.ForEach(groups, seen.AddStarting);
            KeyMap keys = await store.ReadAsync().ConfigureAwait(false);
            Array.ForEach(groups, group => seen.Add(group, keys));
            view = seen;
            return seen.Awaited is null;
        }
    }

    private async Task RevokeAsync(long lease)
    {
        try
        {
            await Etcd.Lease.RevokeAsync(lease).ConfigureAwait(false);
        }
        catch (EtcdException gone) when (gone.IsLeaseGone())
        {
            // The host had given it back.
        }
    }

    private async Task<JobStatus?> ReadAsync(string id, string? kind)
    {
        var kinds =
            from host in Running
            from orchestrator in host.Orchestrators
            from one in orchestrator.Setting.Options.Jobs
            where one.Name.Equals(kind ?? one.Name, StringComparison.Ordinal)
            select (Root: orchestrator.Setting.Root.Text, orchestrator.Setting.Options.Advanced.ReservedPath, one.Name);
        List<JobStatus> found = [];
        foreach ((string root, string reserved, string name) in kinds.Distinct())
        {
            var jobs = new JobClient(Etcd, KeyPrefix.Of(root), reserved);
            string? jobId = id;
            if (await jobs.FindEntitiesAsync(name, default).ConfigureAwait(false) is { } entities)
            {
                EntityStatus entity = await entities.GetAsync(id, default).ConfigureAwait(false);
                jobId = entity.Exists || kind is not null ? entity.PartitionId : null;
            }

            if (jobId is not null && await jobs.GetStatusAsync(name, jobId).ConfigureAwait(false) is { } job)
            {
                found.Add(job);
            }
        }

        return found.Count <= 1 ? found.FirstOrDefault() : throw new InvalidOperationException(
            $"Several kinds have a job {id}. Name one: WhereIsAsync(\"{id}\", \"{found[0].Kind}\").");
    }

    /// <param name="changed">Ends a pause early.</param>
    private async Task PollAsync(Func<Task<bool>> holds, Func<string> what, Func<Task>? changed = null)
    {
        long began = MemoryEtcd.Clock.GetTimestamp();
        while (true)
        {
            Task<bool> asked = holds();
            await WaitAsync(asked, what()).ConfigureAwait(false);
            if (await asked.ConfigureAwait(false))
            {
                return;
            }

            if (MemoryEtcd.Clock.GetElapsedTime(began) > Timeout)
            {
                throw Late(what());
            }

            var pause = Task.Delay(PollInterval, MemoryEtcd.Clock);
            await Task.WhenAny(pause, changed?.Invoke() ?? pause).ConfigureAwait(false);
        }
    }

    private async Task WaitAsync(Task task, string what)
    {
        await task.WaitAsync(Timeout, MemoryEtcd.Clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!task.IsCompleted)
        {
            throw Late(what);
        }

        await task.ConfigureAwait(false);
    }

    private TimeoutException Late(string what) =>
        new($"Not within {Timeout}: {what}.{string.Concat(_hosts.Select(host => $"\n  {host.Describe()}"))}");
}
