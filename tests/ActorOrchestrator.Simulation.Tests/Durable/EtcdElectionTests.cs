using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>
/// Goal: an election in etcd fails no command, and a failure says truly whether its command was sent.
/// Method: three members of the model, whose leader freezes or stops, in virtual time.
/// </summary>
public sealed class EtcdElectionTests
{
    private static readonly Note Note = new("x");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Commands_are_stored_and_handled_once_while_etcd_replaces_its_leader(bool freezes)
    {
        await using Mailroom room = await Mailroom.StartAsync(etcd: new() { Members = 3 });
        ModelEtcd etcd = room.Cluster.Etcd;
        Action<string> fail = freezes ? etcd.Pause : etcd.Stop;
        Action<string> recover = freezes ? etcd.Resume : etcd.Start;
        for (int round = 0; round < 5; round++)
        {
            await room.Jobs.EnqueueAsync("a", Note);
            string leader = etcd.Leader!.Name;
            fail(leader);

            bool[] stored = await Task.WhenAll(room.Together(9, _ => room.Concurrent.EnqueueAsync("a", Note)));

            Assert.DoesNotContain(false, stored);
            recover(leader);
            await room.WaitAsync(20);
        }

        Assert.Equal(50, await room.CountedAsync());
    }

    [Fact]
    public async Task Only_the_command_that_was_sent_may_have_been_applied()
    {
        await using Mailroom room = await Mailroom.StartAsync();
        await room.Jobs.EnqueueAsync("a", Note);
        room.Cluster.Etcd.Pause(room.Cluster.Etcd.Leader!.Name);

        Task<bool>[] calls = room.Together(2, _ => room.Concurrent.EnqueueAsync("a", Note));

        Assert.True((await Assert.ThrowsAsync<JobException>(() => calls[0])).IsOutcomeUnknown);
        JobException waited = await Assert.ThrowsAsync<JobException>(() => calls[1]);
        Assert.False(waited.IsOutcomeUnknown);
        Assert.Contains("It was not sent", waited.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("may have been applied", waited.Message, StringComparison.Ordinal);
    }
}
