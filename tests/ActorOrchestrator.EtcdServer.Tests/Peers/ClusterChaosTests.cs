using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Tests.Histories;
using ActorOrchestrator.EtcdServer.Tests.Storage;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>
/// Goal: whatever happens to three members, their clients see one order, watches have no gap, no lease ends early, and
/// all members end with the same store.
/// Method: whole servers in virtual time under seeded faults: power cuts of one or all, partitions in one or both
/// directions, frozen clocks, hanging disks, lost and late frames, moves of the leader, members that are replaced,
/// members that are started with the folder of another cluster of the same name, and members whose memory is damaged.
/// The members compare their data every second, and no other one may be found to differ.
/// <c>AO_LONG=1</c> runs many more seeds.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class ClusterChaosTests
{
    private const int Clients = 4, Faults = 12, Ttl = 2;

    private static readonly CorruptionChecks Checks =
        new(AtStart: true, AfterCompaction: null, TimeSpan.FromSeconds(1));

    private readonly SimCluster _twin = SimCluster.Twin();
    private readonly HashSet<ulong> _damaged = [];
    private readonly List<Operation> _operations = [];
    private readonly List<(long Revision, string Key, string? Value)> _watched = [];
    private SimCluster _cluster = null!;
    private bool _isOver;
    private long _clock;
    private int _leasesEnded;
    private int _replaced;
    private int _mistaken;
    private int _foundDamaged;

    [Fact]
    public void Clients_see_one_order_and_members_agree()
    {
        const int Runs = 25;
        int answered = 0;
        Seeds.ForEach(Runs, seed =>
        {
            _cluster = new SimCluster(seed, snapshotCount: 200, checks: Checks) { FlushMillisecondsMax = 30 };
            _isOver = false;
            _damaged.Clear();
            _operations.Clear();
            _watched.Clear();
            _cluster.Time.Run(RunAsync);
            answered += _operations.Count(operation => operation.HasWritten);
        });

        Assert.True(Seeds.AreChosen || answered > 20 * Runs, $"Only {answered} writes were acknowledged.");
        Assert.True(Seeds.AreChosen || _leasesEnded > Runs, $"Only {_leasesEnded} leases ended.");
        Assert.True(Seeds.AreChosen || _replaced > Runs / 10, $"Only {_replaced} members were replaced.");
        Assert.True(Seeds.AreChosen || _mistaken > Runs / 10, $"Only {_mistaken} members had a wrong folder.");
        Assert.True(Seeds.AreChosen || _foundDamaged > Runs / 10, $"Only {_foundDamaged} members were damaged.");
    }

    private SimMember Any()
    {
        SimMember[] members = [.. _cluster.Members.Where(member => !member.Core.Ended.IsCompleted)];
        return members[_cluster.Random.Next(members.Length)];
    }

    private async Task RunAsync()
    {
        Task[] work = [.. Enumerable.Range(0, Clients).Select(WorkAsync), HoldLeasesAsync(), WatchAsync()];
        for (int fault = 0; fault < Faults; fault++)
        {
            await DisturbAsync(Any());
            await _cluster.WaitAsync(1.5 * _cluster.Random.NextDouble());
        }

        _isOver = true;
        foreach (Task task in work)
        {
            await task;
        }

        await _cluster.WaitAsync(2 * Ttl);
        SimMember leader = await _cluster.SettleAsync();
        List<(long Revision, string Key, string? Value)> events = await Histories.Operations.EventsAsync(leader.Client);
        await _cluster.SettleAsync();

        Assert.Empty(HistoryCheck.Faults(_operations, [.. events.Where(change => change.Key[0] is 'k')]).Take(3));
        Assert.Equal(events.Take(_watched.Count).Select(Undamaged), _watched.Select(Undamaged));
        Assert.Single(_cluster.Members.Where(one => one.Runs).Select(one => one.Core.View.HashKv(0)).Distinct());
        foreach (SimMember ended in _cluster.Members.Where(one => !one.Runs))
        {
            Assert.Contains(ended.Id, leader.Core.Members.Removed);
            Assert.Equal(_damaged.Contains(ended.Id) ? "AO-SRV-7014" : "AO-SRV-7007", await ended.EndedAsync());
        }

        Assert.Empty(leader.Core.Alarms.Listed);
    }

    private static (long, string, string?) Undamaged((long Revision, string Key, string? Value) change) =>
        change.Key is "unread" ? change with { Value = "" } : change;

    private async Task DisturbAsync(SimMember any)
    {
        SimMember victim = _cluster.Random.Next(2) == 0 ? _cluster.Leader ?? any : any;
        SimMember[] off = [];
        switch (_cluster.Random.Next(11))
        {
            case 0: off = [victim]; break;
            case 1: off = [.. _cluster.Members.Where(member => member.Runs)]; break;
            case 2: _cluster.Isolate(victim); break;
            case 3: _cluster.Cut(victim, Any()); break;
            case 4: _cluster.Loss = 0.2; break;
            case 5: victim.DiskHangs = true; off = _cluster.Random.Next(2) == 0 ? [victim, Any()] : []; break;
            case 6: victim.IsFrozen = true; _cluster.Isolate(victim); break;
            case 7: await TryAsync(() => victim.Core.MoveLeaderAsync(any.Id)); break;
            case 8: await MistakeFolderAsync(victim); break;
            case 9: await DamageAsync(victim); break;
            default: await ReplaceAsync(victim); break;
        }

        await _cluster.WaitAsync(0.2);
        off = [.. off.Distinct().Where(member => member.Runs)];
        Array.ForEach(off, member => member.CutPower());
        await _cluster.WaitAsync(3 * _cluster.Random.NextDouble());
        Array.ForEach(off, member => member.Server.Start());
        (_cluster.Loss, victim.IsFrozen) = (0, false);
        victim.MendDisk();
        _cluster.Heal();
    }

    // Clients go on asking it. Afterwards the operator puts its own folder back, and disarms the alarm.
    private async Task MistakeFolderAsync(SimMember victim)
    {
        if (_twin.Members.Find(same => same.Id == victim.Id) is not { } foreign)
        {
            return;
        }

        await _cluster.WaitAsync(2);
        victim.CutPower();
        SimMember mistaken = _cluster.StartWith(victim, foreign.Disk.Contents);
        await _cluster.WaitAsync(4);
        mistaken.CutPower();
        _cluster.StartWith(mistaken, victim.Disk.Contents);
        await _cluster.WaitAsync(4);
        await Any().Client.Maintenance.AlarmAsync(new() { Action = AlarmRequest.Types.AlarmAction.Deactivate });
        _mistaken++;
    }

    // In a key that no client reads: until the next comparison, nothing can keep a member from showing it.
    private async Task DamageAsync(SimMember victim)
    {
        await _cluster.WaitAsync(2);
        long revision = (await victim.Client.Kv.PutAsync("unread", "value")).Header.Revision;
        await _cluster.WaitAsync(0.1);
        victim.Corrupt(revision);
        _damaged.Add(victim.Id);
        Assert.Equal("AO-SRV-7014", await victim.EndedAsync());
        await _cluster.UntilAsync(() => Any().Core.Alarms.Excluded.Contains(victim.Id));
        await _cluster.WaitAsync(2);
        await Any().Core.AskLeaderAsync(new MemberRemoveRequest { ID = victim.Id });
        await _cluster.WaitAsync(2);
        await AddAsync();
        _foundDamaged++;
    }

    private async Task AddAsync()
    {
        var add = new MemberAddRequest { PeerURLs = { $"http://n{_cluster.Members.Count + 1}:2380" } };
        SimMember added = _cluster.Join(((MemberAddResponse)await Any().Core.AskLeaderAsync(add)).Member.ID);
        await _cluster.UntilAsync(() => added.Core.Members.All.ContainsKey(added.Id));
        await added.Core.IntroduceAsync("added", []);
    }

    private async Task ReplaceAsync(SimMember old)
    {
        await _cluster.WaitAsync(2);
        await AddAsync();
        await Any().Core.AskLeaderAsync(new MemberRemoveRequest { ID = old.Id });
        await _cluster.UntilAsync(() => !old.Runs);
        _replaced++;
    }

    private async Task WorkAsync(int client)
    {
        for (int i = 0; !_isOver; i++)
        {
            _operations.Add(
                await Histories.Operations.DoAsync(Any().Client, _cluster.Random, $"{client}.{i}", () => ++_clock));
            await _cluster.WaitAsync(0.05 * _cluster.Random.NextDouble());
        }
    }

    // A holder counts on its lease for a TTL after it has sent the last request that was answered.
    private async Task HoldLeasesAsync()
    {
        while (!_isOver)
        {
            TimeSpan promised = _cluster.Time.Elapsed + TimeSpan.FromSeconds(Ttl);
            long id = 0;
            await TryAsync(async () => id = (await Any().Client.Lease.GrantAsync(new() { TTL = Ttl })).ID);
            async Task KeepAsync(SimMember member)
            {
                TimeSpan until = _cluster.Time.Elapsed + TimeSpan.FromSeconds(Ttl);
                var kept = (LeaseKeepAliveResponse)await member.Core.AskLeaderAsync(
                    new LeaseKeepAliveRequest { ID = id });
                promised = kept.TTL > 0 && until > promised ? until : promised;
            }

            // A member that is not verified may be one with a wrong folder.
            IEnumerable<SimMember> verified = _cluster.Members.Where(member => member.Core.IsVerified);
            long granted = verified.Select(member => member.Core.Progress.Applied).DefaultIfEmpty().Max();
            bool HasEnded() => verified.Any(
                member => member.Core.Progress.Applied >= granted && !member.Core.Leases.Exists(id));
            for (int step = 0; id != 0 && !HasEnded(); step++)
            {
                // Not awaited: a member that was killed answers never.
                _ = step < 60 && step % 10 == 0 ? TryAsync(() => KeepAsync(Any())) : null;
                await _cluster.WaitAsync(0.05);
            }

            Assert.True(id == 0 || _cluster.Time.Elapsed >= promised, $"Lease {id:x} ended before {promised}.");
            _leasesEnded += id == 0 ? 0 : 1;
            await _cluster.WaitAsync(0.05);
        }
    }

    // Every four seconds at another member, from where the last one has stopped.
    private async Task WatchAsync()
    {
        while (!_isOver)
        {
            long next = _watched.Count == 0 ? 1 : _watched[^1].Revision + 1;
            var everything = new WatchSpec(KeyRange.EntireStore) { StartRevision = next };
            IEtcdWatcher watcher = Any().Client.Watch.Open(everything);
            Task reading = TryAsync(async () =>
            {
                await foreach (WatchBatch batch in watcher.ReadAllAsync())
                {
                    _watched.AddRange(batch.Events.Select(change => (
                        change.Kv.ModRevision, change.Kv.Key.ToStringUtf8(),
                        change.Type is Event.Types.EventType.Put ? change.Kv.Value.ToStringUtf8() : null)));
                }
            });
            await _cluster.WaitAsync(4);
            await watcher.DisposeAsync();
            await reading;
        }
    }

    // Under faults any call may be refused; the checks look at what was not.
    private static async Task TryAsync(Func<Task> call)
    {
        try
        {
            await call();
        }
        catch (Exception refused) when (refused is EtcdException or RefusedException)
        {
            return;
        }
    }
}
