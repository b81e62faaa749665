using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.MySql.Tests.Sources;

/// <summary>Goal: errant transactions are passed over, and nothing else is. Method: sets in which A is the former
/// primary, B the server, and C a third one. The last transaction that was read is A:5, or 0-1-5.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class GtidHistoryTests
{
    [Theory]
    [InlineData("A:1-5", "A:1-9", "A:1-2", true, "A:1-5")]
    [InlineData("A:1-5", "A:1-9", "", false, "Lost")]
    [InlineData("A:1-5", "A:1-4", "", null, "Behind")]
    [InlineData("A:1-5", "", "", null, "Behind")]
    [InlineData("A:1-5", "A:1-4,B:1", "", null, "Lost")]
    [InlineData("A:1-4", "A:1-4,B:1", "", null, "Lost")]
    [InlineData("A:1-5", "A:1-3:5,B:1", "", true, "Lost")]
    [InlineData("A:1-5", "A:1-9,B:1", "A:1,B:1", true, "A:1-5,B:1 errant")]
    [InlineData("A:1-5,C:1", "A:1-9", "", true, "A:1-5,C:1 errant")]
    [InlineData("A:1-5,C:1", "A:1-9", "A:1-5", null, "Behind")]
    [InlineData("A:1-5,B:1", "A:1-9", "", true, "Behind")]
    [InlineData("A:1-5", "A:1-5,B:1-9", "A:1-5,B:1-3", null, "A:1-5")]
    [InlineData("A:1-5,C:1", "A:1-5,B:1-9", "A:1-5,B:1-3", true, "A:1-5,C:1 errant")]
    public void Another_MySQL_has_to_have_what_was_read(
        string read, string logged, string purged, bool? isSame, string expected)
    {
        static GtidSet Set(string text) => GtidSet.Parse(ServerFlavor.MySql, text
            .Replace("A", Described.A, StringComparison.Ordinal).Replace("B", Described.B, StringComparison.Ordinal)
            .Replace("C", Described.C, StringComparison.Ordinal));
        var last = new MySqlGtid(Guid.Parse(Described.A), "", 5);
        var history = new GtidHistory(
            new SourceState(Described.MySql(), Replication.None), new GtidExtent(Set(logged), Set(purged), Set("")),
            Set(read), readFrom: 3, new TransactionProof(1, GtidSet.OriginOf(last), 0, 5, 1, 1));

        Assert.Equal(expected, Tell(history.Judge(isSame is null ? null : new Sighting(last, isSame)))
            .Replace(Described.A, "A", StringComparison.Ordinal).Replace(Described.B, "B", StringComparison.Ordinal)
            .Replace(Described.C, "C", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("0-1-5", "0-1-9", "0-1-9", "", true, "0-1-5")]
    [InlineData("0-3-6", "0-1-5", "", "", true, "0-1-5")]
    [InlineData("0-1-5", "0-1-3", "0-1-3", "", null, "Behind")]
    [InlineData("0-1-5", "0-2-4", "0-1-3", "", null, "Lost")]
    [InlineData("0-1-5", "0-2-8", "0-1-7", "log_slave_updates=OFF", null, "Lost")]
    [InlineData("0-1-5", "", "0-1-5", "log_slave_updates=OFF", null, "0-1-5")]
    public void Another_MariaDB_has_to_have_what_was_read(
        string read, string logged, string replicated, string variables, bool? isSame, string expected)
    {
        static GtidSet Set(string text) => GtidSet.Parse(ServerFlavor.MariaDb, text);
        var history = new GtidHistory(
            new SourceState(Described.MariaDb(variables), Replication.None),
            new GtidExtent(Set(logged), Set(""), Set(replicated)), Set(read), readFrom: 3,
            new TransactionProof(3, 0, 1, 4, 1, 1));

        Assert.Equal("0-1-4", $"{history.SearchFrom}");
        Assert.Equal(expected, Tell(history.Judge(isSame is null ? null : new(new MariaDbGtid(0, 1, 5), isSame))));
    }

    [Theory]
    [InlineData(false, "Lost")]
    [InlineData(true, "Behind")]
    public void The_own_server_gets_back_what_it_has_lost_only_as_a_replica(bool replicates, string expected)
    {
        static GtidSet Set(string text) => GtidSet.Parse(ServerFlavor.MariaDb, text);
        var history = new GtidHistory(
            new SourceState(Described.MariaDb(), replicates ? Described.Replica() : Replication.None),
            new GtidExtent(Set("0-2-3"), Set(""), Set("")), Set("0-2-5"), readFrom: 2, proof: null);

        Assert.Equal(expected, Tell(history.Judge(null)));
    }

    [Theory]
    [InlineData("o7.2a.1267.6770a1b2", true)]
    [InlineData("t7.9f3c11aa.0.ffffffffff.0.5f0c9a1e", true)]
    [InlineData("5f0c9a1e", false)]
    [InlineData("o7.2a", false)]
    [InlineData("t7.x.0.0.0.0", false)]
    [InlineData("", false)]
    public void A_proof_keeps_its_text(string text, bool isProof) =>
        Assert.Equal(isProof ? text : null, LogProof.Parse(text)?.Text);

    private static string Tell(GtidVerdict verdict) =>
        verdict.Refusal?.GetType().Name ?? $"{verdict.Start}{(verdict.Warning is null ? "" : " errant")}";
}
