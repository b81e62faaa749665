using System.Globalization;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Chaos;

/// <summary>Processes that work while everything goes wrong that a seed thinks of; then calm, and all must be in order.
/// </summary>
internal sealed partial class ChaosRun
{
    private const int ProcessesAtATime = 3;

    private readonly Random _random;
    private readonly List<SimulatedProcess> _all = [];
    private readonly Dictionary<string, TimeSpan> _awakeAt = new(StringComparer.Ordinal);
    private readonly StoreMirror _store;
    private readonly Tenures _tenures;
    private readonly Law _broken;

    // An operator who deletes a leader's key, or a store that ends a lease early, can make two believe that they lead.
    private readonly bool _operatorsMeddle;
    private int _made;
    private bool _isOn = true;

    public ChaosRun(int seed, Law broken = Law.None)
    {
        _broken = broken;
        _random = new Random(seed);
        _operatorsMeddle = broken is Law.Fenced
            || (broken is not (Law.OneLeader or Law.EndsFirst) && _random.Next(3) == 0);
        Etcd = new ModelEtcd(new ModelEtcdOptions
        {
            Seed = seed,
            Members = _random.Next(2) == 0 ? 1 : 3,
            Latency = TimeSpan.FromMilliseconds(_random.Next(0, 20)),
            HistoryMax = 0,
            Faults = ChaosPlan.Make(seed, _random),
        });
        _store = new StoreMirror(Etcd);
        Laws = new Laws(
            _store, () => string.Create(CultureInfo.InvariantCulture, $"seed {seed} at {Etcd.Time.Elapsed}"));
        _tenures = new Tenures(Laws, Runs);
    }

    public ModelEtcd Etcd { get; }

    public Laws Laws { get; }

    private IEnumerable<SimulatedProcess> Live => _all.Where(process => !process.IsDead);

    /// <summary>Ends early when a law is broken: see <see cref="Laws.Broken"/>.</summary>
    public void Run(TimeSpan faults)
    {
        for (int i = 0; i < ProcessesAtATime; i++)
        {
            Add();
        }

        while (Etcd.Time.Elapsed < faults && Laws.Broken is null)
        {
            Step(TimeSpan.FromMilliseconds(_random.Next(50, 3_000)));
            Disturb();
        }

        Calm();
        Step(TimeSpan.FromSeconds(60));
        _isOn = false;
        Step(TimeSpan.FromSeconds(25));
        long idle = _store.Revision;
        Step(TimeSpan.FromSeconds(10));
        Laws.Hold(idle == _store.Revision, $"L10 an idle cluster writes {_store.Last(12)}");
        CheckCalm();
    }

    private void Calm()
    {
        _cutsLeaderOff = false;
        Etcd.EndFaults();
        Etcd.Heal();
        foreach (SimulatedProcess process in Live.Where(process => process.IsPaused))
        {
            process.Resume();
        }
    }

    private void Add()
    {
        string name = string.Create(CultureInfo.InvariantCulture, $"p{++_made}");
        int seed = _random.Next();
        Etcd.Time.Run(() =>
        {
            var process = new SimulatedProcess(Etcd, name, seed, Options(name, seed));
            process.Loops.Wrap = spec => LawBreaker.Wrap(_broken, spec);
            process.Loops.OnMessage = Laws.OnMessage;
            _all.Add(process);
            return Task.CompletedTask;
        });
    }

    private OrchestratorOptions Options(string name, int seed)
    {
        var random = new Random(seed);
        return new OrchestratorOptions
        {
            Advanced = { RestartInterval = TimeSpan.FromSeconds(2) },
            SessionTtl = TimeSpan.FromSeconds(5),
        }
            .AddReactor("owner", ChaosKeys.Prefix, () => Reactor("o"), ReactorScope.Owner, Pace)
            .AddReactor("member", ChaosKeys.Prefix, () => Reactor("m"), ReactorScope.Member, Pace);

        ChaosReactor Reactor(string kind) => new($"{kind}-{name}", random, Laws, () => _isOn)
        {
            Tenures = kind is "o" && !_operatorsMeddle ? _tenures : null,
        };
    }

    // A process that stands still can end nothing, and needs a moment when it wakes.
    private bool Runs(string name) => Live.Any(process => process.Name.Equals(name, StringComparison.Ordinal))
        && _awakeAt.GetValueOrDefault(name) <= Etcd.Time.Elapsed;

    private static void Pace(ReactorOptions reactor)
    {
        reactor.TickInterval = TimeSpan.FromMilliseconds(300);
        reactor.Advanced.IdleTickInterval = TimeSpan.FromSeconds(1);
        reactor.Advanced.PageKeys = 10;
        reactor.Advanced.MaxOps = 20;
    }

    private void Step(TimeSpan by)
    {
        TimeSpan until = Etcd.Time.Elapsed + by;
        while (Laws.Broken is null && Etcd.Time.NextDue is { } due && due <= until)
        {
            Etcd.Time.AdvanceToNext();
            FollowStore();
            Laws.Hold(
                _operatorsMeddle || Live.Count(process => process.Board.IsLeader) <= 1, "L9 two lead at once");
        }

        if (Laws.Broken is null)
        {
            Etcd.Time.Advance(until - Etcd.Time.Elapsed);
        }
    }

    private void FollowStore()
    {
        foreach ((long revision, ImmutableArray<Event> events) in _store.Follow())
        {
            Laws.OnRevision(revision, events);
            DisturbAtRevision();
        }
    }

    private void CheckCalm()
    {
        Laws.CheckAll();
        _all.SelectMany(process => process.Loops.Faults).ToList().ForEach(Laws.OnFault);
        Laws.Hold(Live.Count(process => process.Board.IsLeader) == 1, "nobody leads in the calm");
        foreach (SimulatedProcess process in Laws.Broken is null ? Live : [])
        {
            Task<object> asked = process.Ask(new OrchestratorProtocol.GetStatus());
            Step(TimeSpan.FromSeconds(2));
            if (!asked.IsCompleted)
            {
                Laws.Hold(false, $"L10 {process.Name} does not answer");
                return;
            }

            var status = (OrchestratorStatus)asked.GetAwaiter().GetResult();
            foreach (TreeStatus tree in status.Trees)
            {
                bool isWanted = tree.Scope is ReactorScope.Member || process.Board.IsLeader;
                Laws.Hold(
                    tree.Phase is TreePhase.Ready == isWanted && tree.Pending == 0 && IsAtRest(tree.Waits),
                    $"L10 {process.Name} is not calm: {status} {string.Join(' ', status.Trees)}");
            }
        }
    }

    private static bool IsAtRest(WaitReason reason) =>
        reason is WaitReason.None or WaitReason.NotDue or WaitReason.Fenced or WaitReason.TickRunning;
}
