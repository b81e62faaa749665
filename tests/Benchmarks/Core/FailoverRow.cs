using System.Diagnostics;
using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Channels.Network;
using ActorOrchestrator.Etcd.Protocol;
using Benchmarks.Etcd;

namespace Benchmarks.Core;

/// <summary>How long nobody ticks between two leaders, and whether ever two lead.</summary>
internal static class FailoverRow
{
    private const int Resigns = 15;
    private const int Crashes = 8;

    private static readonly TimeSpan Ttl = TimeSpan.FromSeconds(2);

    public static async IAsyncEnumerable<Figure> RunAsync(int seed)
    {
        using EtcdProcess etcd = await EtcdProcess.StartAsync().ConfigureAwait(false);
        await using EtcdClient client = etcd.Client();
        using var referee = new Referee();

        List<double> resigns = [];
        await using (var pair = new Pair(etcd, "resign", seed, referee))
        {
            for (int i = 0; i < Resigns; i++)
            {
                await pair.BothStandAsync(client).ConfigureAwait(false);
                resigns.Add(await pair.ResignAsync().ConfigureAwait(false));
            }
        }

        // All at once, each with an election of its own: most of a crash is waiting for the lease.
        double[] crashes = await Task.WhenAll(Enumerable.Range(0, Crashes).Select(async i =>
        {
            await using var pair = new Pair(etcd, $"crash{i}", seed + i, referee);
            await pair.BothStandAsync(client).ConfigureAwait(false);
            return await pair.CrashAsync().ConfigureAwait(false);
        })).ConfigureAwait(false);

        double afterCrash = Ttl.TotalMilliseconds + 1500;
        yield return new Figure($"after a resign, median of {Resigns}", Figure.Median(resigns), "ms").AtMost(500);
        yield return new Figure("after a resign, the fastest", resigns.Min(), "ms").AtMost(500);
        yield return new Figure("after a resign, the slowest", resigns.Max(), "ms").AtMost(500);
        yield return new Figure($"after a crash, median of {Crashes}", Figure.Median(crashes), "ms").AtMost(afterCrash);
        yield return new Figure("after a crash, the fastest", crashes.Min(), "ms").AtMost(afterCrash);
        yield return new Figure("after a crash, the slowest", crashes.Max(), "ms").AtMost(afterCrash);
        yield return new Figure($"two leaders, in {referee.Looks:N0} looks", referee.Seen, "").AtMost(0);
    }

    /// <summary>Two members of one election, each with a client of its own.</summary>
    private sealed class Pair : IAsyncDisposable
    {
        private readonly Live[] _members;
        private readonly CutTransport[] _networks = new CutTransport[2];
        private readonly EtcdClient[] _clients = new EtcdClient[2];
        private readonly KeyPrefix _prefix;
        private readonly Lock _gate = new();
        private TaskCompletionSource<long> _ticked = new();
        private int _awaited = -1;
        private int _cut = -1;

        public Pair(EtcdProcess etcd, string name, int seed, Referee referee)
        {
            _prefix = KeyPrefix.Of($"/{name}/");
            _members = [.. Enumerable.Range(0, 2).Select(i =>
            {
                var options = new EtcdClientOptions { Endpoints = { etcd.Endpoint } };
                _networks[i] = new CutTransport(new NetworkTransport(options));
                _clients[i] = new EtcdClient(options, _networks[i]);
                return new Live($"{name}-{i}", _clients[i], seed + i, o =>
                {
                    (o.SessionTtl, o.Advanced.CampaignRate, o.Advanced.CampaignBurst) = (Ttl, 10, 10);
                    o.AddReactor("lead", _prefix, () => new Ticks((_, context) => OnTick(i, context)));
                });
            })];
            referee.Watch(_members[0].Own.Leadership, _members[1].Own.Leadership);
            foreach (Live member in _members)
            {
                member.Start();
            }
        }

        private int Leader => _members[0].Own.Leadership.IsLeader ? 0 : 1;

        /// <summary>One leads, the other is next.</summary>
        public async Task BothStandAsync(EtcdClient client)
        {
            var election = KeyRange.Prefix(_prefix.Text + "__ao__/owner/");
            var request = new RangeRequest { Key = election.Key, RangeEnd = election.End, CountOnly = true };
            while ((await client.Kv.RangeAsync(request).ConfigureAwait(false)).Count < 2
                || !_members[Leader].Own.Leadership.IsLeader)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(20), EtcdDefaults.Clock).ConfigureAwait(false);
            }
        }

        public async Task<double> ResignAsync()
        {
            Task<long> next = Next();
            long start = Stopwatch.GetTimestamp();
            await _members[Leader].Own.AskAsync(new OrchestratorProtocol.Resign("bench")).ConfigureAwait(false);
            return Stopwatch.GetElapsedTime(start, await next.ConfigureAwait(false)).TotalMilliseconds;
        }

        public async Task<double> CrashAsync()
        {
            Task<long> next = Next();
            long start = Stopwatch.GetTimestamp();
            _cut = Leader;
            _networks[_cut].Cut();
            return Stopwatch.GetElapsedTime(start, await next.ConfigureAwait(false)).TotalMilliseconds;
        }

        public async ValueTask DisposeAsync()
        {
            for (int i = 0; i < 2; i++)
            {
                await _members[i].EndAsync(isCut: i == _cut).ConfigureAwait(false);
                await _clients[i].DisposeAsync().ConfigureAwait(false);
            }
        }

        private Task<long> Next()
        {
            lock (_gate)
            {
                _awaited = 1 - Leader;
                _ticked = new(TaskCreationOptions.RunContinuationsAsynchronously);
                return _ticked.Task;
            }
        }

        private TickResult OnTick(int member, TickContext context)
        {
            lock (_gate)
            {
                if (context.Tick == 1 && member == _awaited)
                {
                    _ticked.TrySetResult(Stopwatch.GetTimestamp());
                }
            }

            return TickResult.Nothing;
        }
    }
}
