namespace ActorOrchestrator.Testing.Tests.Model.Golden;

/// <summary>
/// Goal: users, roles and permissions are answered as etcd answers them (S27).
/// Method: transcripts that etcd 3.4.23 answered, on the wire of a follower. They leave out where it differs from later
/// versions: empty permissions, what the role root shows, nested transactions, <c>prev_kv</c> and leases of puts in
/// transactions, and calls about leases, members and compaction. The engine's tests run the other transcripts.
/// </summary>
public sealed class GoldenTests
{
    [Theory]
    [InlineData("auth")]
    [InlineData("auth-random")]
    public void The_model_answers_as_etcd_did(string transcript)
    {
        var script = new WireScript();

        Transcript.Run($"golden/{transcript}.txt", script.Answer);
    }
}
