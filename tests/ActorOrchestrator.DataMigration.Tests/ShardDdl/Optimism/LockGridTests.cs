using ActorOrchestrator.DataMigration.ShardDdl.Optimism;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Optimism;

/// <summary>
/// Goal: the picture of an optimistic lock marks exactly the cells that contradict each other.
/// Method: tables alter themselves in the world of <see cref="OptimistWorld"/>; ! is a conflict, * a harmless change.
/// </summary>
public sealed class LockGridTests
{
    [Fact]
    public void Two_types_of_one_column_conflict_and_tables_that_lack_it_share_a_form()
    {
        var world = new OptimistWorld(4);
        Alter(world, "t1", "ADD COLUMN a INT");
        Alter(world, "t2", "ADD COLUMN a DATETIME");

        LockGrid grid = Assert.Single(world.Views).Grid!;

        Assert.Equal(
            [(1, false), (1, true), (2, false)], grid.Forms.Select(form => (form.Tables.Length, form.IsWaiting)));
        Assert.Equal(["a: !INT, !DATETIME, - => INT"], Lines(grid));
    }

    [Fact]
    public void A_renamed_column_conflicts_with_the_tables_that_still_have_it()
    {
        var world = new OptimistWorld(2, "a INT");
        Alter(world, "t1", "RENAME COLUMN a TO b");

        Assert.Equal(["a: !-, !INT => INT", "b: *INT, - => -"], Lines(Assert.Single(world.Views).Grid!));
    }

    [Fact]
    public void A_wider_type_in_the_same_statement_is_changed_but_not_in_conflict()
    {
        var world = new OptimistWorld(2, "n INT");
        Alter(world, "t1", "ADD COLUMN a INT");
        Alter(world, "t2", "ADD COLUMN a DATETIME", "MODIFY COLUMN n BIGINT");

        Assert.Equal(["n: INT, *BIGINT => INT", "a: !INT, !DATETIME => INT"], Lines(Assert.Single(world.Views).Grid!));
    }

    private static void Alter(OptimistWorld world, string table, params string[] ddls)
    {
        world.Alter(table, ddls);
        world.Settle();
    }

    private static IEnumerable<string> Lines(LockGrid grid) =>
        from row in grid.Rows.Skip(1)
        let cells = row.Cells.Select(cell =>
            (cell.Mark is CellMark.Conflict ? "!" : cell.Mark is CellMark.Changed ? "*" : "") + (cell.Definition
                ?? "-"))
        select $"{row.Column}: {string.Join(", ", cells)} => {row.Downstream ?? "-"}";
}
