using ActorOrchestrator.Activations;
using ActorOrchestrator.Simulation.Tests.Chaos;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>Jobs and a singleton that count and get messages, while everything goes wrong that a seed thinks of;
/// then calm, and all must be in order.</summary>
internal sealed class JobChaosRun
{
    private const int JobCount = 8;

    private readonly Random _random;
    private readonly ModelEtcd _etcd;
    private readonly List<SimulatedProcess> _all = [];
    private readonly Dictionary<IJob, SimulatedProcess> _homes = [];
    private readonly Dictionary<SimulatedProcess, TimeSpan> _awakeAt = [];
    private readonly List<(SimulatedProcess From, string To, Task<long> Reply)> _sent = [];
    private readonly List<long> _heard = [];
    private readonly List<(SimulatedProcess Process, Task Drained)> _draining = [];

    public JobChaosRun(int seed)
    {
        _random = new Random(seed);
        _etcd = new ModelEtcd(new ModelEtcdOptions
        {
            Seed = seed,
            Members = _random.Next(2) == 0 ? 1 : 3,
            Latency = TimeSpan.FromMilliseconds(_random.Next(0, 20)),
            HistoryMax = 0,
            Faults = ChaosPlan.Make(seed, _random),
        });
        Laws = new JobLaws(job => _homes[job] is { IsDead: false, IsPaused: false } home
            && _awakeAt.GetValueOrDefault(home) < _etcd.Time.Elapsed);
    }

    public JobLaws Laws { get; }

    public int Replies => _sent.Count(one => one.Reply.IsCompletedSuccessfully);

    private SimulatedProcess[] Live =>
        [.. _all.Where(process => !process.IsDead && !_draining.Exists(one => one.Process == process))];

    public void Run(TimeSpan faults)
    {
        Add();
        Add();
        Add();
        while (_etcd.Time.Elapsed < faults && Laws.Broken is null)
        {
            _etcd.Time.Inside(Use);
            Step(TimeSpan.FromMilliseconds(_random.Next(2) == 0 ? _random.Next(30) : _random.Next(3_000)));
            Disturb();
        }

        _etcd.EndFaults();
        Step(TimeSpan.FromSeconds(90));
        ResumeQuarantined();
        CheckMessages();
        CheckCalm();
    }

    private void Add()
    {
        var options = new OrchestratorOptions { ClaimsPerLease = _etcd.Options.Seed % 2 == 0 ? 1 : null };
        options.AddJobs<CounterLoop.Actor, long, long>("count").AddSingleton<CounterLoop.Actor>("one")
            .AddMessage(codec: Codec.Int64);
        _etcd.Time.Inside(() =>
        {
            var process = new SimulatedProcess(_etcd, $"p{_all.Count + 1}", _random.Next(), options);
            process.Loops.Wrap = spec => spec is JobActorSpec actor ? StandIn(actor.Job(), process) : spec;
            _all.Add(process);
        });
    }

    private CounterLoop.Spec StandIn(IJob job, SimulatedProcess home)
    {
        _homes[job] = home;
        return new CounterLoop.Spec(carrier => new CounterLoop(carrier, job, Laws, (_, number) => _heard.Add(number)));
    }

    // Whether these calls succeed does not matter to the laws.
    private void Use()
    {
        SimulatedProcess from = Live[_random.Next(Live.Length)];
        IJobs<long> jobs = from.Jobs<long>();
        string id = $"{_random.Next(JobCount)}";
        _ = _random.Next(8) switch
        {
            0 => jobs.PauseAsync(id),
            1 or 2 => jobs.ResumeAsync(id),
            3 => jobs.MoveAsync(id, _random.Next(2) == 0 ? from.Name : null),
            _ => jobs.PutAsync(id, _random.Next(2)),
        };
        for (int i = _random.Next(8); i > 0; i--)
        {
            string to = $"{_random.Next(JobCount / 2)}";
            _sent.Add((from, to, jobs.AskAsync<long>(to, (long)_sent.Count)));
        }
    }

    private void Disturb()
    {
        SimulatedProcess one = Live[_random.Next(Live.Length)];
        var duration = TimeSpan.FromSeconds(_random.Next(1, 20));
        switch (_random.Next(20))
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
                _awakeAt[one] = _etcd.Time.Elapsed + duration + TimeSpan.FromMilliseconds(1);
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
            case 8:
                _etcd.Time.Inside(() => _ = one.Ask(new OrchestratorProtocol.Resign("chaos")));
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

        Exception? fault = _all.SelectMany(process => process.Loops.Faults).FirstOrDefault();
        Laws.Hold(fault is null, $"A loop threw {fault}");
    }

    // Random faults can hit a job's process just after each of its starts, which looks like a crash that it causes.
    private void ResumeQuarantined()
    {
        var jobs = new SimulatedJobs<long>(Live[0].Jobs<long>(), _etcd.Time);
        foreach (JobStatus job in jobs.ListAsync().GetAwaiter().GetResult().Where(job => job.IsQuarantined))
        {
            Laws.Hold(job.Crashes >= 4, $"J5 {job} is quarantined too early");
            jobs.ResumeAsync(job.Id).GetAwaiter().GetResult();
            Step(TimeSpan.FromSeconds(90));
        }
    }

    private void CheckMessages()
    {
        Laws.Hold(_heard.Distinct().Count() == _heard.Count, "J6 a message was delivered twice");
        HashSet<long> unknown = [];
        foreach ((int number, (SimulatedProcess from, _, Task<long> reply)) in _sent.Index())
        {
            Laws.Hold(reply.IsCompleted || from.IsDead, $"J6 {number} has no outcome");
            Laws.Hold(
                !reply.IsCompletedSuccessfully || reply.GetAwaiter().GetResult() == number,
                $"J6 {number} has another reply");
            if (reply.Exception?.InnerException is JobException { IsOutcomeUnknown: false } refused)
            {
                Laws.Hold(
                    !_heard.Contains(number), $"J6 {number} was delivered, and its sender told: {refused.Message}");
            }
            else if (!reply.IsCompletedSuccessfully)
            {
                unknown.Add(number);
            }
        }

        foreach (var line in _heard.Except(unknown).GroupBy(number => (_sent[(int)number].From, _sent[(int)number].To)))
        {
            Laws.Hold(line.SequenceEqual(line.Order()), $"J6 out of order: {string.Join(' ', line)}");
        }
    }

    private void CheckCalm()
    {
        Laws.Hold(_draining.TrueForAll(one => one.Drained.IsCompleted), "J5 a drain has not ended");
        var jobs = new SimulatedJobs<long>(Live[0].Jobs<long>(), _etcd.Time);
        ImmutableArray<JobStatus> all = jobs.ListAsync().GetAwaiter().GetResult();
        foreach (JobStatus job in all)
        {
            IJob[] instances = [.. Laws.Running.Where(one => one.Id.Equals(job.Id, StringComparison.Ordinal))];
            Laws.Hold(
                (job.State, instances) is (JobState.Paused, [])
                    || (job.State is JobState.Running && instances is [IJob<long> only] && only.Token == job.Token
                        && $"{only.Value}".Equals(
                            jobs.GetStatusAsync(job.Id).GetAwaiter().GetResult()!.Value, StringComparison.Ordinal)),
                $"J5 {job} has {instances.Length} instances");
        }

        foreach (JobStatus job in all)
        {
            jobs.DeleteAsync(job.Id).GetAwaiter().GetResult();
        }

        Step(TimeSpan.FromMinutes(1));
        Laws.Hold(Laws.Running.ToArray() is [{ Id: "one" }], "J5 not exactly the singleton is left");
        RangeResponse left = _etcd.Time.Run(
            () => Live[0].Etcd.Kv.RangeAsync(Op.Get(KeyRange.EntireStore).RequestRange).AsTask());
        string? stray = left.Kvs.Select(kv => kv.Key.ToStringUtf8()).FirstOrDefault(
            key => key.Contains("/count/", StringComparison.Ordinal)
                || key.Contains("/mail/", StringComparison.Ordinal));
        Laws.Hold(stray is null, $"J5 {stray} is left");
    }
}
