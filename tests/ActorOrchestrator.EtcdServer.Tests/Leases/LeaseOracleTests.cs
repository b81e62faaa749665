using System.Globalization;

namespace ActorOrchestrator.EtcdServer.Tests.Leases;

/// <summary>
/// Goal: the table does what section 18 says, whatever is asked in whatever order.
/// Method: random requests in virtual time, compared after each with an oracle that knows no heap, no sets and no pace.
/// </summary>
public sealed class LeaseOracleTests
{
    private const int Runs = 40;
    private const int StepsPerRun = 400;

    private static readonly string[] Keys = ["a", "b", "b\0", "c"];

    [Fact]
    public void Random_requests_are_answered_as_by_a_naive_table()
    {
        Seeds.ForEach(Runs, seed =>
        {
            var random = new Random(seed);
            var world = new LeaseWorld();
            var oracle = new Naive();
            for (int step = 0; step < StepsPerRun; step++)
            {
                (string asked, string expected, string answered) = Ask(random, world, oracle);
                if (!string.Equals(expected, answered, StringComparison.Ordinal))
                {
                    Assert.Fail($"Seed {seed}, step {step}: {asked} was answered '{answered}', not '{expected}'.");
                }
            }
        });
    }

    private static (string Asked, string Expected, string Answered) Ask(Random random, LeaseWorld world, Naive oracle)
    {
        long id = random.Next(1, 9);
        string key = Keys[random.Next(Keys.Length)];
        switch (random.Next(12))
        {
            case 0 or 1:
                long ttl = random.Next(1, 20);
                return ($"grant {id} {ttl}", oracle.Grant(id, ttl), Try(() => Number(world.Grant(id, ttl).TTL)));
            case 2:
                return ($"revoke {id}", oracle.Revoke(id), Try(() => world.Revoke(id)));
            case 3 or 4 when world.Table.Exists(id):
                world.Table.Attach(id, LeaseWorld.Key(key));
                return ($"attach {id}", oracle.Attach(id, key), "");
            case 5:
                world.Table.Detach(id, LeaseWorld.Key(key));
                return ($"detach {id}", oracle.Detach(id, key), "");
            case 6 or 7:
                return ($"keep {id}", oracle.KeepAlive(id), Number(world.Table.KeepAlive(id) ?? -1));
            case 8:
                double seconds = random.Next(30) / 10.0;
                world.Wait(seconds);
                oracle.Now += seconds;
                return ($"wait {seconds}", oracle.End(), string.Join(' ', world.End()));
            case 9 when random.Next(4) == 0:
                world.Table.Demote();
                world.Table.Promote();
                return ("lead", oracle.Lead(), "");
            case 10:
                return ("list", oracle.List(), string.Join(' ', world.Table.Leases().Leases.Select(one => one.ID)));
            default:
                LeaseTimeToLiveResponse left = world.Left(id);
                string keys = string.Join(' ', left.Keys.Select(one => LeaseWorld.Text(one.Memory)));
                return ($"left {id}", oracle.Left(id), $"{left.TTL} {left.GrantedTTL} {keys}");
        }
    }

    private static string Number(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Try(Func<string> ask)
    {
        try
        {
            return ask();
        }
        catch (RefusedException refusal)
        {
            return refusal.Message;
        }
    }

    /// <summary>Everything is looked for among all leases, each time anew.</summary>
    private sealed class Naive
    {
        private readonly SortedDictionary<long, (long Ttl, double End, SortedSet<string> Keys)> _leases = [];

        public double Now { get; set; }

        public string Grant(long id, long ttl)
        {
            ttl = Math.Max(ttl, 2);
            return _leases.TryAdd(id, (ttl, Now + ttl, new SortedSet<string>(StringComparer.Ordinal)))
                ? Number(ttl)
                : EtcdErrorTexts.LeaseExists.Text;
        }

        public string Revoke(long id) => _leases.Remove(id, out (long Ttl, double End, SortedSet<string> Keys) lease)
            ? string.Join(' ', lease.Keys)
            : EtcdErrorTexts.LeaseNotFound.Text;

        public string Attach(long id, string key)
        {
            _leases[id].Keys.Add(key);
            return "";
        }

        public string Detach(long id, string key)
        {
            _leases.GetValueOrDefault(id).Keys?.Remove(key);
            return "";
        }

        public string KeepAlive(long id)
        {
            if (!_leases.TryGetValue(id, out (long Ttl, double End, SortedSet<string> Keys) lease))
            {
                return "0";
            }

            _leases[id] = lease with { End = Now + lease.Ttl };
            return Number(lease.Ttl);
        }

        public string End()
        {
            long[] over = [.. ByEnd().Where(id => _leases[id].End <= Now + 1e-6)];
            Array.ForEach(over, id => _leases.Remove(id));
            return string.Join(' ', over);
        }

        public string Lead()
        {
            foreach (long id in _leases.Keys.ToArray())
            {
                KeepAlive(id);
            }

            return "";
        }

        public string List() => string.Join(' ', ByEnd());

        public string Left(long id) =>
            _leases.TryGetValue(id, out (long Ttl, double End, SortedSet<string> Keys) lease)
                ? $"{Math.Floor(lease.End - Now + 1e-6)} {lease.Ttl} {string.Join(' ', lease.Keys)}"
                : "-1 0 ";

        private IEnumerable<long> ByEnd() =>
            _leases.Keys.OrderBy(id => Math.Round(_leases[id].End, 3)).ThenBy(id => id);
    }
}
