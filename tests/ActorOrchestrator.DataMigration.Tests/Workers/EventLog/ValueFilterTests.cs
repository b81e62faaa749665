using ActorOrchestrator.DataMigration.Workers;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: a row is left out if its expression is true, and a question that has no answer is told instead of guessed.
/// Method: one log, and what arrives of it with different filters.
/// </summary>
public sealed class ValueFilterTests
{
    private static readonly string[] Log =
    [
        Insert("shard_1.t_1", 1, "x"), Insert("shard_1.t_1", 2, "y"),
        "{'op':'insert','table':'shard_1.t_2','row':{'id':3}}",
        "{'op':'update','table':'shard_1.t_1','key':{'id':1},'row':{'a':'new'}}",
        "{'op':'update','table':'shard_1.t_1','key':{'id':2},'row':{'id':20}}",
        "{'op':'delete','table':'shard_1.t_2','key':{'id':3}}",
    ];

    [Theory]
    [InlineData("", "", "", "", "1,new 20,y")]
    [InlineData("id = 1", "", "", "", "20,y")]
    [InlineData("a = 'x' OR a IS NULL", "", "", "", "20,y")]
    [InlineData("a = 'X' OR a IS NULL", "", "", "", "20,y")]
    [InlineData("BINARY a = 'Y' OR a IS NULL", "", "", "", "1,new 20,y")]
    [InlineData("", "id = 1", "", "", "1,x 20,y")]
    [InlineData("", "", "id = 1", "", "1,x 20,y")]
    [InlineData("", "", "id > 2", "", "1,new 2,y")]
    [InlineData("", "id = 2", "id > 2", "", "1,new 2,y")]
    [InlineData("", "id = 1", "id > 2", "", "1,new 20,y")]
    [InlineData("", "", "", "id % 3 = 0", "1,new 3,null 20,y")]
    [InlineData("NULL", "NULL", "NULL", "NULL", "1,new 20,y")]
    public async Task Rows_for_which_the_expression_is_true_are_left_out(
        string insert, string old, string now, string delete, string wanted)
    {
        RunnerRig rig = Rig(new ExpressionFilter("shard_1", "t_*", insert, old, now, delete));

        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));

        Assert.Equal(wanted, string.Join(' ', await rig.RowsAsync()));
    }

    [Fact]
    public async Task One_filter_is_enough_and_those_of_other_tables_do_not_count()
    {
        RunnerRig rig = Rig(
            new ExpressionFilter("shard_1", "t_1") { InsertValueExpr = "id = 1" },
            new ExpressionFilter("shard_1", "t_1") { InsertValueExpr = "id = 2" },
            new ExpressionFilter("shard_1", "t") { InsertValueExpr = "id = 3" },
            new ExpressionFilter("shard_1", "t_2") { DeleteValueExpr = "TRUE" });

        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));

        Assert.Equal(["3,null"], await rig.RowsAsync());
    }

    [Theory]
    [InlineData("b = 1", "", "", "the table has no column `b`, which it names at character 1")]
    [InlineData("id = 0 OR a > 5", "", "", "a number is needed")]
    [InlineData("", "a = 'x'", "", "the event does not include `a`")]
    [InlineData("", "", "1 = a", "the event does not include `a`, which it names at character 5")]
    public async Task A_question_without_an_answer_stops_the_subtask_at_its_row(
        string insert, string now, string delete, string says)
    {
        RunnerRig rig = Rig(new ExpressionFilter("*", "*", insert, "", now, delete));

        var failed = Assert.IsType<StepOutcome.Failed>(await WorkAsync(rig.Runner()));

        Assert.Equal(("AO-WRK-4236", false), (failed.Code, failed.IsPassing));
        Assert.Contains(says, failed.Message, StringComparison.Ordinal);

        // Whoever corrects the filter finds nothing missing, and nothing twice.
        rig.Config = rig.Config with { ExpressionFilters = [] };
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));
        Assert.Equal(["1,new", "20,y"], await rig.RowsAsync());
    }

    [Fact]
    public async Task An_expression_means_the_table_as_it_is_at_the_row()
    {
        RunnerRig rig = Rig();
        rig.Config = rig.Config with
        {
            ExpressionFilters = [new ExpressionFilter("shard_1", "other") { InsertValueExpr = "n >= '5'" }],
        };
        rig.Log(
            Ddl("ALTER TABLE other ADD COLUMN n INT DEFAULT 50"), Insert("shard_1.other", 1, "x"),
            "{'op':'insert','table':'shard_1.other','row':{'id':2,'n':4}}",
            Ddl("ALTER TABLE other MODIFY n VARCHAR(9)"),
            "{'op':'insert','table':'shard_1.other','row':{'id':3,'n':40}}");

        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));

        Assert.Equal(["2,null,4", "3,null,40"], await rig.RowsAsync("shard_1.other"));
    }

    private static RunnerRig Rig(params ImmutableArray<ExpressionFilter> filters)
    {
        var rig = new RunnerRig();
        rig.Config = rig.Config with { ExpressionFilters = filters };
        rig.Log(Log);
        return rig;
    }
}
