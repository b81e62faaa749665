using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Tests.Output;

/// <summary>
/// Goal: a table fits its screen: long values are wrapped first, then the last columns go, and that is told.
/// Method: the same rows on screens of several widths.
/// </summary>
public sealed class TableTextTests
{
    private static readonly DateTimeOffset Now = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly Report Members = new(
        [new("name", IsLong: true), new("dbSize", "bytes"), new("lag", "s"), "isLeader", "since", "version"],
        [
            new Row("member-1", 48_213L, TimeSpan.FromMilliseconds(1500), true, Now.AddMinutes(-5), "3.5.30"),
            new Row(new string('x', 50), 7L, null, false, Now.AddSeconds(-1), null),
        ]);

    [Fact]
    public void At_120_columns_all_is_shown()
    {
        var table = TableText.Of(Members, new Screen(120, Colours: false), Now);

        Assert.Equal(
            """
            NAME                                                DB SIZE (bytes)  LAG (s)  IS LEADER  SINCE      VERSION
            member-1                                                     48,213      1.5  yes        5 min ago  3.5.30
            xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx                7        -  no         1 s ago    -

            """,
            table.Text);
        Assert.Empty(table.LeftOut);
        Assert.False(table.IsCut);
    }

    [Fact]
    public void A_long_list_is_printed_as_into_a_file()
    {
        Report many = Members with { Rows = [.. Enumerable.Repeat(Members.Rows[1], 1_001)] };

        var table = TableText.Of(many, new Screen(80, Colours: false), Now);

        Assert.Equal(1_002, table.Text.Count(letter => letter == '\n'));
    }

    [Fact]
    public void At_80_columns_the_long_value_is_wrapped()
    {
        var table = TableText.Of(Members, new Screen(80, Colours: false), Now);

        Assert.Equal(
            """
            NAME                     DB SIZE (bytes)  LAG (s)  IS LEADER  SINCE      VERSION
            member-1                          48,213      1.5  yes        5 min ago  3.5.30
            xxxxxxxxxxxxxxxxxxxxxxx                7        -  no         1 s ago    -
            xxxxxxxxxxxxxxxxxxxxxxx
            xxxx

            """,
            table.Text);
        Assert.Empty(table.LeftOut);
        Assert.False(table.IsCut);
    }

    [Fact]
    public void At_60_columns_the_last_columns_go()
    {
        var table = TableText.Of(Members, new Screen(60, Colours: false), Now);

        Assert.Equal("SINCE, VERSION", string.Join(", ", table.LeftOut));
        Assert.False(table.IsCut);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(120)]
    public void Wide_characters_take_two_cells(int? width)
    {
        var report = new Report(["key", "value"], [new Row("/城市", "1"), new Row("/🙂", "2"), new Row("/a", "3")]);

        Assert.Equal(
            """
            KEY    VALUE
            /城市  1
            /🙂    2
            /a     3

            """,
            TableText.Of(report, new Screen(width, Colours: false), Now).Text);
    }

    [Theory]
    [InlineData(null, 1_000_000, false)]
    [InlineData(80, 0, true)]
    public void One_large_value_does_not_widen_the_other_rows(int? width, int least, bool isCut)
    {
        var report = new Report(
            ["key", new("value", IsLong: true), "revision"],
            [new Row("/a", new string('x', 1_000_000), 2L), new Row("/b", "small", 3L)]);

        var table = TableText.Of(report, new Screen(width, Colours: false), Now);

        Assert.InRange(table.Text.Length, least, least + 1_000);
        Assert.InRange(table.Text.TrimEnd('\n').Split('\n')[^1].Length, 1, 80);
        Assert.Equal(isCut, table.IsCut);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(40)]
    [InlineData(60)]
    [InlineData(100)]
    public void Lines_are_not_wider_than_the_screen_as_long_as_one_column_fits(int width)
    {
        var table = TableText.Of(Members, new Screen(width, Colours: false), Now);

        Assert.All(table.Text.Split('\n'), line => Assert.True(line.Length <= Math.Max(24, width), line));
        int shown = table.Text.Split('\n')[0].Split("  ", StringSplitOptions.RemoveEmptyEntries).Length;
        Assert.Equal(Members.Columns.Length, shown + table.LeftOut.Length);
    }

    [Fact]
    public void A_file_has_no_width()
    {
        var table = TableText.Of(Members, Screen.None, Now);

        Assert.Empty(table.LeftOut);
        Assert.False(table.IsCut);
    }

    [Theory]
    [InlineData(null, null, null, null, false)]
    [InlineData(132, "xterm", null, 132, true)]
    [InlineData(132, "xterm", "1", 132, false)]
    [InlineData(132, "dumb", null, 132, false)]
    [InlineData(0, null, null, 80, false)]
    public void Colours_are_for_terminals_that_have_them(
        int? width, string? term, string? noColor, int? wide, bool colours)
    {
        string? Variable(string name) => name switch
        {
            "TERM" => term,
            "NO_COLOR" => noColor,
            _ => null,
        };

        Assert.Equal(new Screen(wide, colours), Screen.Of(width, Variable));
    }
}
