using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: positions and GTID sets have one text. Method: examples, and a plain set as the model.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class PositionTests
{
    private const string A = "3e11fa47-71ca-11e1-9e33-c80aa9429562";
    private const string B = "fe11fa47-71ca-11e1-9e33-c80aa9429562";

    [Theory]
    [InlineData($"mysql={B}:1,\n{A}:7:1-3:2-4:5", $"mysql={A}:1-5:7,{B}:1")]
    [InlineData($"b.1:4;mysql={A}:Z:1:3:a:2, {A}:9", $"b.1:4;mysql={A}:9:a:2:z:1:3")]
    [InlineData("b.1:4;mariadb=10-1-5, 2-7-18446744073709551615", "b.1:4;mariadb=2-7-18446744073709551615,10-1-5")]
    [InlineData("mariadb=", "mariadb=")]
    [InlineData("a;b:c.000001:5000000000", "a;b:c.000001:5000000000")]
    public void A_checkpoint_has_one_text(string text, string normal)
    {
        Assert.Equal(normal, BinlogCheckpoint.Parse(text).ToString());
        Assert.Equal(BinlogCheckpoint.Parse(normal), BinlogCheckpoint.Parse(text));
    }

    [Theory]
    [InlineData("")]
    [InlineData("b.1:-4")]
    [InlineData($"mysql={A}")]
    [InlineData($"mysql={A}:0")]
    [InlineData($"mysql={A}:5-3")]
    [InlineData($"mysql={A}:1:tag")]
    [InlineData($"mysql={A}:9223372036854775807")]
    [InlineData("mysql=0-1-5")]
    [InlineData("mariadb=0-1-5,0-2-6")]
    [InlineData("mariadb=0-1-5'")]
    public void Other_texts_are_refused(string text) =>
        Assert.Throws<FormatException>(() => BinlogCheckpoint.Parse(text));

    [Fact]
    public void A_set_of_mysql_holds_exactly_what_was_added()
    {
        MySqlGtid[] all =
        [
            .. from source in (string[])[A, B]
               from tag in (string[])["", "t"]
               from number in Enumerable.Range(1, 20)
               select new MySqlGtid(Guid.Parse(source), tag, number),
        ];
        new Random(1).Shuffle(all);
        var set = GtidSet.Empty(ServerFlavor.MySql);

        foreach ((int at, MySqlGtid gtid) in all.Index())
        {
            (GtidSet before, set) = (set, set.Add(gtid));
            Assert.Equal(all[..(at + 1)], all.Where(set.Contains));
            Assert.Equal((true, false), (set.Contains(before), before.Contains(set)));
        }

        Assert.Equal($"{A}:1-20:t:1-20,{B}:1-20:t:1-20", set.ToString());
    }

    [Fact]
    public void A_set_of_mariadb_holds_the_last_of_each_domain()
    {
        var before = GtidSet.Parse(ServerFlavor.MariaDb, "0-1-5,1-1-2");

        GtidSet after = before.Add(new MariaDbGtid(0, 2, 6));

        Assert.Equal(("0-2-6,1-1-2", true, false), (after.ToString(), after.Contains(before), before.Contains(after)));
    }
}
