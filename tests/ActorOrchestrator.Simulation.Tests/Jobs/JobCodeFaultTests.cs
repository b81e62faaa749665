using ActorOrchestrator.Activations;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: whatever the application's code does, no accepted message is lost (J7), and no handler is cut off (J8).
/// Method: each seed sends numbers to <see cref="FaultyLoop"/>s while their jobs move, pause and restart, and their
/// processes are replaced gracefully. J7 does not hold across a lost session, so only every third seed has those.
/// </summary>
public sealed class JobCodeFaultTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public void Every_accepted_message_is_handled_once_or_reported_and_every_handler_is_left()
    {
        int inherited = 0;
        Seeds.ForEach(9, seed => inherited += new Run(seed).Check(losesSessions: seed % 3 == 0));

        Assert.True(Seeds.AreChosen || inherited > 100, $"Too few messages have moved to show anything: {inherited}.");
    }

    private sealed class Run(int seed)
    {
        private const int JobCount = 3;

        private readonly Random _random = new(seed);
        private readonly ModelEtcd _etcd = new(new ModelEtcdOptions { Seed = seed, HistoryMax = 0 });
        private readonly FaultyLoop.Record _record = new();
        private readonly List<SimulatedProcess> _all = [];
        private readonly Dictionary<SimulatedProcess, Task> _draining = [];
        private readonly List<(SimulatedProcess From, string To, Task Outcome)> _sent = [];

        private SimulatedProcess[] Live => [.. _all.Where(process => !_draining.ContainsKey(process))];

        /// <returns>How many messages were waiting when the first instance of a claim started.</returns>
        public int Check(bool losesSessions)
        {
            Add();
            Add();
            Add();
            while (_etcd.Time.Elapsed < TimeSpan.FromMinutes(5))
            {
                _etcd.Time.Inside(() => Act(losesSessions));
                Step(TimeSpan.FromMilliseconds(_random.Next(3_000)));
            }

            _record.Broken.Clear();
            _etcd.Time.Inside(() => Enumerable.Range(0, JobCount).ToList()
                .ForEach(id => _ = Live[0].Jobs<long>().ResumeAsync($"{id}")));
            Step(TimeSpan.FromMinutes(10));

            IEnumerable<Exception> faults = _all.SelectMany(process => process.Loops.Faults);
            Assert.All(faults, fault => Assert.IsType<FaultyLoop.InjectedException>(fault));
            Assert.True(_record.Open is [], $"J8 the handlers of {string.Join(' ', _record.Open)} were not left");
            CheckMessages(losesSessions);
            return _record.Inherited;
        }

        private void CheckMessages(bool mayLose)
        {
            HashSet<long> handled = [.. _record.Handled];
            Assert.True(handled.Count == _record.Handled.Count, "J6 a message was handled twice");
            foreach ((int number, (_, _, Task outcome)) in _sent.Index())
            {
                bool isRefused = outcome.Exception?.InnerException is JobException { IsOutcomeUnknown: false };
                Assert.False(isRefused && handled.Contains(number), $"J6 {number} was refused and handled");
                Assert.False(
                    !mayLose && outcome.IsCompletedSuccessfully && !handled.Contains(number),
                    $"J7 {number} was accepted, and neither handled nor reported");
            }

            foreach (IGrouping<(SimulatedProcess, string), long> line in _record.Handled
                .Where(number => _sent[(int)number].Outcome.IsCompletedSuccessfully)
                .GroupBy(number => (_sent[(int)number].From, _sent[(int)number].To)))
            {
                Assert.True(line.SequenceEqual(line.Order()), $"J6 out of order: {string.Join(' ', line)}");
            }
        }

        private void Add()
        {
            var options = new OrchestratorOptions();
            options.AddMessage(codec: Codec.Int64).AddJobs<CounterLoop.Actor, long>(
                "work", jobs => Enumerable.Range(0, JobCount).ToList().ForEach(id => jobs.Declare($"{id}", 0)));
            _etcd.Time.Inside(() =>
            {
                var process = new SimulatedProcess(_etcd, $"p{_all.Count + 1}", _random.Next(), options);
                process.Loops.Wrap = spec => spec is not JobActorSpec actor ? spec : new CounterLoop.Spec(
                    carrier => new FaultyLoop((SimulatedLoop)carrier, actor.Job(), _random, _record));
                _all.Add(process);
                if (_random.Next(5) == 0)
                {
                    _record.Broken.Add(process.Name);
                }
            });
        }

        private void Act(bool losesSessions)
        {
            SimulatedProcess from = Live[_random.Next(Live.Length)];
            IJobs<long> jobs = from.Jobs<long>();
            string id = $"{_random.Next(JobCount)}";
            for (int i = _random.Next(25); i > 0; i--)
            {
                long number = _sent.Count;
                _sent.Add((from, id, i % 2 == 0 ? jobs.AskAsync<long>(id, number) : jobs.SendAsync(id, number)));
            }

            // Whether these calls succeed does not matter to the invariants.
            switch (_random.Next(20))
            {
                case 0:
                    _ = jobs.PauseAsync(id);
                    break;
                case 1 or 2 or 3 or 4:
                    _ = jobs.ResumeAsync(id);
                    break;
                case 5:
                    _ = jobs.RestartAsync(id);
                    break;
                case 6 or 7 or 8:
                    _ = jobs.MoveAsync(id, _record.Broken.Contains(from.Name) ? null : from.Name);
                    break;
                case 9 or 10:
                    _draining[from] = from.Ask(new OrchestratorProtocol.Drain());
                    Add();
                    break;
                case 11 when losesSessions:
                    _etcd.Disconnect(from.Name);
                    _etcd.Time.After(TimeSpan.FromSeconds(15), () => _etcd.Reconnect(from.Name));
                    break;
            }
        }

        private void Step(TimeSpan by)
        {
            _etcd.Time.Advance(by);

            // A process ends when its drain has, unless that was cut off while a handler still runs.
            foreach ((SimulatedProcess process, Task drained) in _draining)
            {
                if (drained.IsCompleted && !process.IsDead
                    && !_record.Open.Exists(open => open.Job.MemberId.Equals(process.Name, StringComparison.Ordinal)))
                {
                    process.Kill();
                }
            }
        }
    }
}
