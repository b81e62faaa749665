using System.Buffers;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Testing.Model;
using Google.Protobuf;

namespace ActorOrchestrator.DataMigration.Tests.Commands;

/// <summary>
/// Goal: who asks always learns whether it was done, and leaves nothing behind.
/// Method: an etcd in memory, in virtual time, with a leader that is played.
/// </summary>
public sealed class MigrationClientTests
{
    private static readonly MigrationCommand Command = new MigrationCommand.RemoveSource("s1");
    private static readonly DmKeys Keys = DmKeys.Of("default");
    private static readonly StoredCodec<CommandRecord> Codec = new(DmJson.Default.CommandRecord);
    private readonly ModelEtcd _etcd = new();
    private bool _isDone;

    [Fact]
    public void What_is_done_is_accepted_with_the_revision_that_shows_it()
    {
        MigrationReply reply = Ask(new AnswerRecord(Operation: "7") { Details = ["a note"] });

        var accepted = Assert.IsType<MigrationReply.Accepted>(reply);
        Assert.Equal(("7", "a note"), (accepted.Operation, accepted.Notes.Single()));
        Assert.Equal(3, accepted.Revision);
        Assert.Equal(0, KeysLeft());
    }

    [Fact]
    public void What_is_refused_says_why()
    {
        MigrationReply reply = Ask(new AnswerRecord("AO-SCH-4008", "There is no source s1."));

        var refused = Assert.IsType<MigrationReply.Refused>(reply);
        Assert.Equal(("AO-SCH-4008", "There is no source s1."), (refused.Code, refused.Message));
        Assert.Equal(0, KeysLeft());
    }

    [Fact]
    public void Without_a_leader_the_command_is_withdrawn()
    {
        MigrationReply reply = Ask(answer: null);

        var refused = Assert.IsType<MigrationReply.Refused>(reply);
        Assert.Equal("AO-MST-4301", refused.Code);
        Assert.Contains("in 10 s", refused.Message, StringComparison.Ordinal);
        Assert.Equal(0, KeysLeft());
    }

    [Fact]
    public void An_answer_that_comes_at_the_last_moment_counts()
    {
        var done = new HashSet<bool>();
        for (int i = -10; i < 10; i++)
        {
            MigrationReply reply = Ask(new AnswerRecord(), TimeSpan.FromMilliseconds(10_000 + i));

            Assert.Equal(_isDone, reply is MigrationReply.Accepted);
            done.Add(_isDone);
        }

        Assert.Equal(2, done.Count);
    }

    [Fact]
    public void Commands_that_wait_together_share_a_lease_and_one_that_is_cancelled_leaves_alone()
    {
        using var cancel = new CancellationTokenSource();
        IEtcdClient etcd = _etcd.CreateClient("who asks");
        var client = new MigrationClient(etcd, time: _etcd.Time);
        Task<MigrationReply>[] asked = [];
        _etcd.Time.Run(async () =>
        {
            asked = [client.AskAsync(Command, cancellationToken: cancel.Token), client.AskAsync(Command)];
            await Task.Delay(TimeSpan.FromSeconds(1), _etcd.Time);
            Assert.Single((await etcd.Lease.LeasesAsync()).Leases);
            Assert.Equal(2, (await Snapshot.ReadAsync(etcd, Keys.Root)).Entries(Keys.Commands).Count());
        });

        _ = _etcd.Time.Run(() =>
        {
            cancel.Cancel();
            return Task.WhenAny(asked);
        });

        Assert.True(asked[0].IsCanceled);
        Assert.Equal(1, KeysLeft());
        _etcd.Time.Run(async () =>
        {
            Assert.IsType<MigrationReply.Refused>(await asked[1]);
            Assert.Empty((await etcd.Lease.LeasesAsync()).Leases);
            await etcd.DisposeAsync();
        });
    }

    private MigrationReply Ask(AnswerRecord? answer, TimeSpan after = default)
    {
        MigrationReply? reply = null;
        _isDone = false;
        _etcd.Time.Run(async () =>
        {
            await using IEtcdClient etcd = _etcd.CreateClient("who asks");
            await using IEtcdClient other = _etcd.CreateClient("leader");
            Task leader = answer is null ? Task.CompletedTask : LeadAsync(other, answer, after);
            reply = await new MigrationClient(etcd, time: _etcd.Time).AskAsync(Command);
            await leader;
        });
        return reply!;
    }

    // As the leader does: the answer is written only if the command is still there.
    private async Task LeadAsync(IEtcdClient etcd, AnswerRecord answer, TimeSpan after)
    {
        await using IEtcdWatcher watcher = etcd.Watch.Open(new WatchSpec(Keys.Root.Range));
        await foreach (WatchBatch batch in watcher.ReadAllAsync())
        {
            KeyValue asked = batch.Events[0].Kv;
            CommandRecord command = Codec.Read(asked.Value.Span);
            Assert.Equal(Command, command.Command);
            await Task.Delay(after, _etcd.Time);
            var value = new ArrayBufferWriter<byte>();
            Codec.Write(command with { Answer = answer }, value);
            string key = asked.Key.ToStringUtf8();
            TxnResponse done = await new TxnBuilder().And(Guard.ModRevision(key).EqualTo(asked.ModRevision))
                .Then(Op.Put(asked.Key, ByteString.CopyFrom(value.WrittenSpan), asked.Lease)).CommitAsync(etcd.Kv);
            _isDone = done.Succeeded;
            return;
        }
    }

    private int KeysLeft()
    {
        int count = -1;
        _etcd.Time.Run(async () =>
        {
            await using IEtcdClient etcd = _etcd.CreateClient("test");
            count = (await Snapshot.ReadAsync(etcd, Keys.Root)).Count;
        });
        return count;
    }
}
