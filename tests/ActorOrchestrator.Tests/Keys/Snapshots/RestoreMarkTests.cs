using ActorOrchestrator.Keys.Snapshots;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Keys.Snapshots;

/// <summary>
/// Goal: a mark tells a restored store from one that has only run on, and its stored form stays readable.
/// Method: examples.
/// </summary>
public sealed class RestoreMarkTests
{
    [Theory]
    [InlineData(7, 5L, 7, 5L, false)]
    [InlineData(7, 5L, 7, 900L, false)]
    [InlineData(7, 5L, 8, 5L, true)]
    [InlineData(7, 5L, 7, -300L, true)]
    [InlineData(7, -300L, 7, -700L, true)]
    [InlineData(7, 5L, 7, null, false)]
    [InlineData(7, null, 7, -300L, false)]
    [InlineData(7, null, 0, null, false)]
    public void Another_cluster_id_or_a_smaller_lead_shows_a_restore(
        ulong markedId, long? markedLead, ulong id, long? lead, bool isRestored) =>
        Assert.Equal(isRestored, new RestoreMark(markedId, markedLead).IsOfEarlierHistory(new RestoreMark(id, lead)));

    [Fact]
    public void Format_1_is_read_and_written()
    {
        const string Stored = """{"v":1,"cluster":"ffffffffffffffff","raftLead":-3,"held":true,"epochOffset":9}""";

        var mark = RestoreMark.Read(ByteString.CopyFromUtf8(Stored));

        Assert.Equal(new RestoreMark(ulong.MaxValue, -3) { IsHeld = true, EpochOffset = 9 }, mark);
        Assert.Equal(Stored, mark.Write().ToStringUtf8());
    }

    [Theory]
    [InlineData("")]
    [InlineData("[]")]
    [InlineData("{}")]
    [InlineData("""{"cluster":"x","raftLead":1,"held":false,"epochOffset":0}""")]
    public void A_mark_that_cannot_be_read_holds(string stored) =>
        Assert.True(RestoreMark.Read(ByteString.CopyFromUtf8(stored)).IsHeld);

    [Fact]
    public void Each_release_raises_the_epochs_also_for_the_same_backup_or_a_clock_that_went_back()
    {
        var backup = new RestoreMark(1, 0) { IsHeld = true };
        var store = new RestoreMark(2, 0);
        var now = new DateTimeOffset(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

        RestoreMark first = backup.ContinuedIn(store, now);

        Assert.Equal(store with { EpochOffset = first.EpochOffset }, first);
        Assert.True(backup.ContinuedIn(store, now.AddMinutes(1)).EpochOffset > first.EpochOffset + 60_000_000);
        Assert.True(first.ContinuedIn(store, now.AddDays(-1)).EpochOffset > first.EpochOffset + 1_000_000_000);
    }
}
