namespace ActorOrchestrator.DataMigration.Tests.Connectors;

/// <summary>
/// Goal: positions keep their text, and their order survives renumbered files and other servers.
/// Method: texts as checkpoints have them.
/// </summary>
public sealed class LogPositionTests
{
    [Theory]
    [InlineData("")]
    [InlineData("a#1.2:b.jsonl:120")]
    [InlineData("binlog.000007:4711#12.3")]
    [InlineData(":0#1.0~a%40b%3A1%232.3@3e11fa47-71ca-11e1-9e33-c80aa9429562:1-5:7")]
    public void A_text_round_trips(string text) => Assert.Equal(text, $"{LogPosition.Parse(text)}");

    [Theory]
    [InlineData("", "000001.jsonl:0")]
    [InlineData("000001.jsonl:9", "000001.jsonl:10")]
    [InlineData("binlog.999999:900#9.5", "binlog.1000000:4#10.0")]
    [InlineData("old.000500:900#9.9@0-1-5", "new.000001:4#9.10@0-1-5")]
    public void The_earlier_one_is_less(string earlier, string later) =>
        Assert.True(LogPosition.Parse(earlier) < LogPosition.Parse(later));

    [Fact]
    public void One_event_has_equal_positions_on_two_servers() =>
        Assert.Single(new HashSet<LogPosition> { LogPosition.Parse("a.1:9#3.1"), LogPosition.Parse("b.7:4#3.1") });
}
