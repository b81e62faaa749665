using System.Globalization;
using ActorOrchestrator.EtcdServer.Watching;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.EtcdServer.Tests.Watching;

/// <summary>
/// Goal: each watch gets exactly the events that a filter over the whole history gives, in order, whole revisions, and
/// progress never overtakes one (B6): etcd.md S11, S13.
/// Method: seeded random writes, watches, cancellations, compactions, snapshots, readers that stop and requests for
/// progress, with limits that are met all the time; a list of all events is the oracle.
/// </summary>
public sealed class WatchOracleTests
{
    private const int Steps = 400;

    [Fact]
    public void Every_watch_gets_what_a_filter_over_the_history_gives() =>
        Seeds.ForEach(15, seed => new Run(seed).Go());

    private sealed class Run
    {
        private readonly int _seed;
        private readonly Random _random;
        private readonly WatchWorld _world;
        private readonly List<(long Revision, string Key, string Text)> _history = [];
        private readonly List<(WatchingClient Client, List<WatchRequest> Asked)> _streams = [];
        private long _compacted;

        public Run(int seed)
        {
            _seed = seed;
            _random = new Random(seed);
            _world = new WatchWorld(new WatchHubOptions
            {
                QueuedRevisions = _random.Next(1, 10),
                RevisionsPerResponse = _random.Next(1, 10),
                WatchersPerPass = _random.Next(1, 5),
                WorkPerPass = _random.Next(1, 60),
                FragmentBytes = _random.Next(100, 400),
            });
        }

        public void Go()
        {
            for (int step = 0; step < Steps; step++)
            {
                Step(_random.Next(100));
            }

            _world.Publish();
            foreach ((WatchingClient client, List<WatchRequest> asked) in _streams)
            {
                client.Read();
                Check(client, asked);
            }
        }

        private void Step(int choice)
        {
            WatchingClient? client = _streams.Count == 0 ? null : _streams[_random.Next(_streams.Count)].Client;
            switch (choice)
            {
                case < 45:
                    Write();
                    break;
                case < 65:
                    _world.Publish(_random.Next(4));
                    break;
                case < 68 when _streams.Count < 8:
                    _streams.Add((_world.Open(), []));
                    break;
                case < 76 when _streams.Count > 0:
                    Watch();
                    break;
                case < 78:
                    client?.Cancel(_random.Next(6));
                    break;
                case < 82:
                    client?.AskProgress();
                    break;
                case < 88:
                    client?.Stop();
                    break;
                case < 98:
                    client?.Read(once: _random.Next(3) == 0);
                    break;
                case 98:
                    _compacted = Math.Max(_compacted, _random.NextInt64(1, _world.Store.Newest.Revision + 1));
                    _world.Store.Compact(_compacted);
                    break;
                default:
                    // A snapshot: what was not published yet never will be.
                    _world.Install();
                    break;
            }
        }

        private void Write()
        {
            ForeignWrite[] writes =
            [
                .. Enumerable.Range(0, _random.Next(1, 4)).Select(_ => _random.Next(12)).Distinct().Select(
                    key => new ForeignWrite($"{key:x}", _random.Next(3) == 0 ? null : $"{_random.Next()}")),
            ];
            foreach (var change in _world.WriteSilently(writes))
            {
                string key = System.Text.Encoding.UTF8.GetString(change.KeySpan);
                _history.Add((change.Main, key, $"{(change.IsTombstone ? '-' : '+')}{key}@{change.Main}"));
            }
        }

        private void Watch()
        {
            (WatchingClient client, List<WatchRequest> asked) = _streams[_random.Next(_streams.Count)];
            string key = _random.Next(12).ToString("x", CultureInfo.InvariantCulture);
            string end = _random.Next(3) switch { 0 => "", 1 => "\0", _ => "g" };
            long newest = _world.Store.Newest.Revision;
            long start = _random.Next(3) == 0 ? 0 : Math.Max(1, newest + _random.Next(-30, 5));
            WatchRequest request = WatchingClient.Create(key, end, start, watch =>
            {
                watch.WatchId = asked.Count + 1;
                watch.Fragment = _random.Next(2) == 0;
                if (_random.Next(3) == 0)
                {
                    watch.Filters.Add((WatchCreateRequest.Types.FilterType)_random.Next(2));
                }
            });
            asked.Add(request);
            client.Send(request);
        }

        private void Check(WatchingClient client, List<WatchRequest> asked)
        {
            foreach (WatchCreateRequest watch in asked.Select(request => request.CreateRequest))
            {
                WatchResponse[] got = [.. client.Received.Where(response => response.WatchId == watch.WatchId)];
                long start = watch.StartRevision == 0 ? got[0].Header.Revision + 1 : watch.StartRevision;
                string[] events = [.. got.SelectMany(response => response.Events).Select(Tell)];
                string[] wanted = [.. Wanted(watch, start)];
                bool isRight = got.Count(response => response.Created) == 1
                    && got[0].Created
                    && got[..^1].All(response => !response.Canceled)
                    && got[^1].CompactRevision <= _compacted
                    && events.SequenceEqual(wanted.Take(events.Length))
                    && (events.Length == wanted.Length || got[^1].Canceled)
                    && AreRevisionsWhole(got)
                    && IsProgressInOrder(client, watch.WatchId);
                Assert.True(
                    isRight,
                    $"Seed {_seed}: {watch} should have got {string.Join(' ', wanted)}, and got "
                        + string.Join(", ", got.Select(WatchingClient.Tell)));
            }
        }

        // A revision is in one response, or in fragments of one.
        private static bool AreRevisionsWhole(WatchResponse[] got)
        {
            for (int i = 1; i < got.Length; i++)
            {
                if (got[i].Events.Count > 0 && got[i - 1].Events.Count > 0 && !got[i - 1].Fragment
                    && got[i].Events[0].Kv.ModRevision == got[i - 1].Events[^1].Kv.ModRevision)
                {
                    return false;
                }
            }

            return true;
        }

        private static bool IsProgressInOrder(WatchingClient client, long id)
        {
            long progress = 0;
            foreach (WatchResponse response in client.Received.SkipWhile(response => response.WatchId != id))
            {
                progress = response.WatchId == -1 ? response.Header.Revision : progress;
                if (response.WatchId == id && response.Events.Any(change => change.Kv.ModRevision <= progress))
                {
                    return false;
                }
            }

            return true;
        }

        private IEnumerable<string> Wanted(WatchCreateRequest watch, long start)
        {
            string key = watch.Key.ToStringUtf8();
            string end = watch.RangeEnd.Length == 0 ? $"{key}\0" : watch.RangeEnd.ToStringUtf8();
            bool isOpen = end is "\0";
            return from change in _history
                   where change.Revision >= start
                   where string.CompareOrdinal(change.Key, key) >= 0
                   where isOpen || string.CompareOrdinal(change.Key, end) < 0
                   where !watch.Filters.Contains(change.Text[0] == '+'
                       ? WatchCreateRequest.Types.FilterType.Noput
                       : WatchCreateRequest.Types.FilterType.Nodelete)
                   select change.Text;
        }

        private static string Tell(Event change) =>
            $"{(change.Type is Event.Types.EventType.Put ? '+' : '-')}{change.Kv.Key.ToStringUtf8()}"
            + $"@{change.Kv.ModRevision}";
    }
}
