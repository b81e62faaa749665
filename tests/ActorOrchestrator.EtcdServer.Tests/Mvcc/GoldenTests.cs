using ActorOrchestrator.Testing;

namespace ActorOrchestrator.EtcdServer.Tests.Mvcc;

/// <summary>
/// Goal: the store answers as etcd does, HashKV included (S21 to S23 on the store).
/// Method: the transcripts that etcd answered: ranges with every combination of options, transactions with every
/// compare, a history compacted at each revision, random commands.
/// </summary>
public sealed class GoldenTests
{
    [Theory]
    [InlineData("range-matrix")]
    [InlineData("transactions")]
    [InlineData("compaction")]
    [InlineData("leases")]
    [InlineData("random-1")]
    [InlineData("random-2")]
    [InlineData("random-3")]
    [InlineData("random-4")]
    [InlineData("random-5")]
    [InlineData("random-6")]
    public void The_store_answers_as_etcd_did(string transcript)
    {
        var script = new MvccScript();

        Transcript.Run($"golden/{transcript}.txt", script.Answer);
    }
}
