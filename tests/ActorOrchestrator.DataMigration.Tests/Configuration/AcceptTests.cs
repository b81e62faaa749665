using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: only what a task file says in so many words accepts a gap.
/// Method: files with one further line.
/// </summary>
public sealed class AcceptTests
{
    private const string File = """
        name: shop
        task-mode: all
        target-database: { host: target, user: ao, password: secret }
        mysql-instances: [{ source-id: east }]

        """;

    [Theory]
    [InlineData("", null)]
    [InlineData("follow-shards: false", false)]
    [InlineData("follow-shards: true", true)]
    public void A_file_that_keeps_the_rows_of_shards_differs_from_one_that_is_silent(string line, bool? expected) =>
        Assert.Equal(expected, TaskFile.Read(File + line, "task").Value!.Instances[0].Settings?.FollowShards);

    [Theory]
    [InlineData("accept: { shop.items: [earlier-rows] }", true)]
    [InlineData("accept: { shop.items: [everything] }", false)]
    [InlineData("accept: { items: [earlier-rows] }", false)]
    [InlineData("accept: { shop.items: [] }", false)]
    [InlineData("accept: [earlier-rows]", false)]
    public void Only_known_kinds_for_named_tables_are_accepted(string line, bool isValid) =>
        Assert.Equal(isValid, TaskFile.Read(File + line, "task").Errors.IsEmpty);
}
