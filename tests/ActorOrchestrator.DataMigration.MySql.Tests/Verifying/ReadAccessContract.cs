using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Verifying;

/// <summary>
/// Goal: a comparison names what the task selects and its account cannot read, nothing else, and its advice helps.
/// Method: accounts with few grants on a real server. @ stands for a database with the tables t and u.
/// </summary>
[Collection(nameof(Verifiers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class ReadAccessContract(SourceServers servers)
{
    private const string Schema = "CREATE TABLE t (id INT PRIMARY KEY, v INT); CREATE TABLE u LIKE t";

    [Theory]
    [InlineData("@", "SELECT ON @.*", "")]
    [InlineData("@", "", "may not read all of `@`")]
    [InlineData("@", "SELECT ON @.t", "may not read all of `@`")]
    [InlineData("@", "SELECT ON @.t; TRIGGER ON @.*", "may not read `@`.`u`.")]
    [InlineData("@", "SELECT ON @.t; SELECT ON @.u; TRIGGER ON @.*", "")]
    [InlineData("@ @_absent", "SELECT ON @.*", "may not read all of `@_absent`")]
    [InlineData("@ @_absent", "SELECT ON @.*; SHOW DATABASES ON *.*", "")]
    [InlineData("@.t", "SELECT ON @.t", "")]
    [InlineData("@.t", "SELECT (id) ON @.t", "may not read `@`.`t`.")]
    [InlineData("@.t @.u", "SELECT ON @.t", "may not read `@`.`u`.")]
    [InlineData("@.t @.absent", "SELECT ON @.t", "may not read `@`.`absent`.")]
    [InlineData("@.?", "SELECT ON @.t", "may not read all of `@`")]
    [InlineData("@*", "SELECT ON @.*", "selects those that match @*")]
    [InlineData("@*", "SELECT ON `@%`.*", "")]
    [InlineData("~^@", "LOCK TABLES ON *.*", "may not read all of `@`")]
    [InlineData("", "SELECT ON @.*", "")]
    public async Task What_the_account_cannot_read_is_named_until_it_is_granted(
        string selected, string grants, string words)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Schema);
        await subtask.UseAccountAsync("REPLICATION CLIENT");
        foreach (string grant in Named(grants).Split(';', StringSplitOptions.RemoveEmptyEntries))
        {
            await subtask.WriteAsync($"GRANT {grant} TO {subtask.Name}");
        }

        string[][] rules =
            [.. Named(selected).Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(rule => rule.Split('.'))];
        var list = new BlockAllowList
        {
            DoDbs = [.. rules.Where(rule => rule.Length is 1).Select(rule => rule[0])],
            DoTables = [.. rules.Where(rule => rule.Length is 2).Select(rule => new TableRule(rule[0], rule[1]))],
        };
        subtask.Config = subtask.Config with { Filter = list };

        string[] gaps = await GapsAsync(subtask);

        Assert.Equal(words is "" ? 0 : 1, gaps.Length);
        foreach (string gap in gaps)
        {
            Assert.Contains(Named(words), gap, StringComparison.Ordinal);
            await subtask.WriteAsync(gap.Split(": ")[^1]);
            Assert.DoesNotContain(
                await GapsAsync(subtask), left => left.Contains(Named(words), StringComparison.Ordinal));
        }

        string Named(string text) => text.Replace("@", subtask.Name, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_database_that_is_taken_out_of_a_wider_grant_is_named()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Schema);
        string name = subtask.Name;
        subtask.Config = subtask.Config with { Filter = new BlockAllowList { DoDbs = [$"{name}*"] } };
        await subtask.UseAccountAsync("REPLICATION CLIENT");

        // MariaDB uses only the most specific grant that matches a database.
        await subtask.WriteAsync(TestServers.IsMariaDb
            ? $"GRANT SELECT ON `{name}%`.* TO {name}; GRANT EVENT ON {name}.* TO {name}"
            : $"SET GLOBAL partial_revokes = ON; GRANT SELECT ON *.* TO {name}; REVOKE SELECT ON {name}.* FROM {name}");
        string[] gaps = await GapsAsync(subtask);
        if (!TestServers.IsMariaDb)
        {
            await subtask.WriteAsync($"DROP USER {name}; SET GLOBAL partial_revokes = OFF");
        }

        Assert.Contains($"may not read all of `{name}`", Assert.Single(gaps), StringComparison.Ordinal);
    }

    private static async Task<string[]> GapsAsync(Subtask subtask)
    {
        await using TaskServers compared = await TaskServers.OpenAsync([subtask.Config], default);
        return [.. compared.Unreadable.SelectMany(schema => schema.Gaps)];
    }
}
