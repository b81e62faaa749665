using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.EtcdServer.Tests.Leases;

/// <summary>
/// Goal: B7. A lease never ends before its time, counted from the last keep-alive that was answered: over changes of
/// leaders, entries that are late or lost, and checkpoints.
/// Method: three members apply one log, each at its own pace. A leader proposes, and may lose what is not committed.
/// </summary>
public sealed class LeasePromiseTests
{
    private const int Runs = 100;
    private const int StepsPerRun = 600;
    private const int Members = 3;

    private static readonly LeaseOptions Checkpointed = new() { CheckpointInterval = TimeSpan.FromSeconds(10) };

    [Fact]
    public void B7_no_lease_ends_before_the_time_that_was_promised()
    {
        int ended = 0;
        int taken = 0;
        Seeds.ForEach(Runs, seed =>
        {
            var cluster = new Cluster(seed);
            for (int step = 0; step < StepsPerRun; step++)
            {
                cluster.Step();
            }

            ended += cluster.Ended;
            taken += cluster.CheckpointsTakenBack;
        });

        // The runs have seen what they are for.
        Assert.True(
            Seeds.AreChosen || (ended > Runs && taken > Runs),
            $"{ended} leases ended, {taken} checkpoints were taken back.");
    }

    private sealed class Cluster
    {
        private readonly int _seed;
        private readonly Random _random;
        private readonly VirtualTime _time = new();
        private readonly LeaseWorld[] _members;
        private readonly int[] _applied = new int[Members];
        private readonly Dictionary<long, TimeSpan> _promises = [];
        private readonly List<Action<LeaseWorld>> _log = [];
        private int _committed;
        private int _leader;

        public Cluster(int seed)
        {
            _seed = seed;
            _random = new Random(seed);
            _members = [.. Enumerable.Range(0, Members).Select(_ => new LeaseWorld(Checkpointed, _time, leads: false))];
            Leader.Table.Promote();
        }

        public int Ended { get; private set; }

        public int CheckpointsTakenBack { get; private set; }

        private LeaseWorld Leader => _members[_leader];

        public void Step()
        {
            long id = _random.Next(1, 6);
            switch (_random.Next(11))
            {
                case 0:
                    long ttl = _random.Next(5, 90);
                    bool isAnswered = false;
                    _log.Add(member => isAnswered = Grant(member, id, ttl, isAnswered));
                    break;
                case 1 or 2:
                    KeepAlive(id);
                    break;
                case 3 or 4:
                    _time.Advance(TimeSpan.FromSeconds(_random.Next(80) / 10.0));
                    break;
                case 5 or 6:
                    Propose();
                    break;
                case 7 when _random.Next(4) == 0:
                    ChangeLeader();
                    break;
                default:
                    _committed = _random.Next(_committed, _log.Count + 1);
                    CatchUp(_leader, _committed);
                    break;
            }
        }

        // Whoever applies a grant first answers the client.
        private bool Grant(LeaseWorld member, long id, long ttl, bool isAnswered)
        {
            if (!member.Table.Exists(id))
            {
                member.Grant(id, ttl);
                if (!isAnswered)
                {
                    Promise(id, ttl);
                }
            }

            return true;
        }

        private void Promise(long id, long ttl) => _promises[id] = _time.Elapsed + TimeSpan.FromSeconds(ttl);

        private void KeepAlive(long id)
        {
            if (Leader.Table.KeepAlive(id) is not { } ttl)
            {
                CheckpointsTakenBack++;
                _log.Add(member => member.Checkpoint(id, 0));
            }
            else if (ttl > 0)
            {
                Promise(id, ttl);
            }
        }

        private void Propose()
        {
            foreach (long id in Leader.Due())
            {
                Assert.True(
                    _promises[id] <= _time.Elapsed,
                    $"Seed {_seed}: lease {id} ends at {_time.Elapsed}, and was promised until {_promises[id]}.");
                Ended++;
                _log.Add(member => End(member, id));
            }

            if (Leader.Table.TakeCheckpoint() is { } checkpoint)
            {
                _log.Add(member => member.Table.Checkpoint(checkpoint));
            }
        }

        private static void End(LeaseWorld member, long id)
        {
            if (member.Table.Exists(id))
            {
                member.Revoke(id);
            }
        }

        // The next one has all that was committed, and some of what was not; it leads when it has applied that.
        private void ChangeLeader()
        {
            Leader.Table.Demote();
            int kept = _random.Next(_committed, _log.Count + 1);
            _log.RemoveRange(kept, _log.Count - kept);
            _committed = kept;
            _leader = _random.Next(Members);
            CatchUp(_leader, kept);
            Leader.Table.Promote();
        }

        private void CatchUp(int member, int until)
        {
            for (; _applied[member] < until; _applied[member]++)
            {
                _log[_applied[member]](_members[member]);
            }
        }
    }
}
