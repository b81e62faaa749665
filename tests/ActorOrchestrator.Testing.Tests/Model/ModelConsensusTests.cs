using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Testing.Tests.Model;

/// <summary>
/// Goal: real members keep what the model promises: writes from the outside, a clock that comes to rest, backups, lag.
/// Method: one fault at a time; then random ones, after which all members must agree and nothing acknowledged is lost.
/// </summary>
public sealed class ModelConsensusTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void A_write_from_the_outside_is_at_every_member_when_the_call_returns()
    {
        ModelEtcd etcd = Start(members: 5);

        etcd.Foreign(new ForeignWrite("/a", "1"));

        Assert.All(etcd.Members, member => Assert.Equal(2, member.Revision));
        Assert.Equal(0, etcd.Time.PendingTimers);
    }

    [Fact]
    public void A_model_may_be_made_on_another_thread_than_it_is_used_on()
    {
        ModelEtcd? etcd = null;
        var maker = new Thread(() => etcd = Start(members: 3));
        maker.Start();
        maker.Join();

        Assert.Equal(2, new Wire(etcd!).Put("/a").Header.Revision);
    }

    [Fact]
    public void Writes_from_the_outside_wait_for_a_leader_and_keep_their_order()
    {
        ModelEtcd etcd = Start(members: 1);
        etcd.Stop("model-1");
        etcd.Foreign(new ForeignWrite("/a", "1"));
        etcd.Foreign(new ForeignWrite("/a", "2"));
        etcd.CompactAsAnotherClient();
        Assert.Equal(1, etcd.Revision);

        etcd.Start("model-1");

        Assert.Equal((3, 3), (etcd.Revision, etcd.Kernel.Store.CompactRevision));
        Assert.Equal("2", new Wire(etcd).Get("/a").Kvs[0].Value.ToStringUtf8());
    }

    [Fact]
    public void A_refused_write_from_the_outside_says_why()
    {
        ModelEtcd etcd = Start(members: 1);
        etcd.RaiseAlarm(AlarmType.Nospace);

        Exception refusal = Assert.ThrowsAny<InvalidOperationException>(() => etcd.Foreign(new ForeignWrite("/a", "")));

        Assert.Contains(EtcdErrorTexts.NoSpace.Text, refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void No_member_elects_itself_while_the_leader_is_taken_away(int members)
    {
        ModelEtcd etcd = Start(members);
        etcd.ChangeLeader(4 * Second);
        var put = new Wire(etcd).Begin(EtcdMethods.Put, new PutRequest { Key = Wire.Bytes("/a") });

        Assert.False(etcd.Time.TryRunUntil(() => etcd.Members.Any(member => member.KnowsLeader), 3.9 * Second));
        etcd.Time.Advance(Second);

        Assert.Single(put.Received);
    }

    [Fact]
    public void A_write_at_a_follower_survives_a_short_break_with_its_leader()
    {
        ModelEtcd etcd = Start(members: 3);
        etcd.Isolate("model-2");
        var put = new Wire(etcd) { Member = 1 }.Begin(EtcdMethods.Put, new PutRequest { Key = Wire.Bytes("/a") });
        etcd.Time.Advance(Second / 2);

        etcd.Heal();
        etcd.Time.Advance(Second);

        Assert.Equal(2, Assert.Single(put.Received).Header.Revision);
    }

    [Fact]
    public void A_late_member_that_the_majority_needs_delays_no_write()
    {
        ModelEtcd etcd = Start(members: 2);
        etcd.SetLag("model-2", 5 * Second);

        new Wire(etcd).Put("/a");

        Assert.Equal([2, 1], etcd.Members.Select(member => member.Revision));
        etcd.Time.RunUntilIdle();
        Assert.Equal([2, 2], etcd.Members.Select(member => member.Revision));
    }

    [Fact]
    public void A_backup_has_what_was_compacted_since_and_reaches_a_member_that_was_stopped()
    {
        ModelEtcd etcd = Start(members: 3);
        var wire = new Wire(etcd);
        wire.Put("/a", "1");
        wire.Put("/a", "2");
        wire.Put("/a", "3");
        etcd.CompactAsAnotherClient();
        etcd.Stop("model-3");

        etcd.RestoreBackup(3);
        etcd.Start("model-3");

        Assert.Equal("1", new Wire(etcd) { Member = 2 }.Get("/a", revision: 2).Kvs[0].Value.ToStringUtf8());
        Assert.All(etcd.Members, member => Assert.Equal(3, member.Revision));
    }

    [Fact]
    public void After_any_faults_the_members_agree_and_have_every_acknowledged_write()
    {
        Seeds.ForEach(25, seed => Storm(seed));

        Assert.Equal(Storm(1), Storm(1));
    }

    private static ModelEtcd Start(int members) => new(new ModelEtcdOptions { Members = members });

    private static string Storm(int seed)
    {
        var random = new Random(seed);
        var etcd = new ModelEtcd(new ModelEtcdOptions { Members = 1 + (seed % 5), Seed = seed });
        Wire[] wires = [.. etcd.Members.Select((_, member) => new Wire(etcd) { Member = member })];
        var puts = new Dictionary<string, WireCall<PutRequest, PutResponse>>(StringComparer.Ordinal);
        for (int step = 0; step < 40; step++)
        {
            if (random.Next(25) == 0)
            {
                etcd.RestoreBackup(random.NextInt64(1, etcd.Revision + 1));
                puts.Clear();
            }

            Disturb(etcd, random);
            var put = new PutRequest { Key = Wire.Bytes($"/{step}") };
            puts[$"/{step}"] = wires[random.Next(wires.Length)].Begin(EtcdMethods.Put, put);
            etcd.Time.Advance(random.NextDouble() * Second);
        }

        etcd.Heal();
        foreach (ModelMember member in etcd.Members)
        {
            etcd.Resume(member.Name);
            etcd.Start(member.Name);
        }

        etcd.Time.RunUntilIdle();
        Assert.True(etcd.Leader is not null && puts.Values.All(put => put.End is not null), $"Seed {seed} hangs.");
        Assert.Single(wires.Select(wire => wire.Call(EtcdMethods.HashKV, new HashKVRequest()).Hash).Distinct());
        Assert.All(
            puts.Where(put => put.Value.Received.Count > 0),
            put => Assert.True(wires[0].Get(put.Key).Kvs is [{ Version: 1 }], $"Seed {seed}, key {put.Key}."));
        return etcd.History.ToString();
    }

    private static void Disturb(ModelEtcd etcd, Random random)
    {
        string member = etcd.Members[random.Next(etcd.Members.Length)].Name;
        switch (random.Next(1, 20))
        {
            case 1: etcd.ChangeLeader(random.Next(3) * Second); break;
            case 2: etcd.SetLag(member, random.Next(3) * Second); break;
            case 3: etcd.Foreign(new ForeignWrite("/foreign", member)); break;
            case < 6: etcd.Stop(member); break;
            case < 8: etcd.Pause(member); break;
            case < 10: etcd.Isolate(member); break;
            case < 12: etcd.Heal(); break;
            case < 16: etcd.Start(member); break;
            default: etcd.Resume(member); break;
        }
    }
}
