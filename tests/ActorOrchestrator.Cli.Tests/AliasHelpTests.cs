namespace ActorOrchestrator.Cli.Tests;

/// <summary>
/// Goal: help lists a command under the name that the manual uses, and names its alias.
/// Method: the help of a group whose aliases sort before the names.
/// </summary>
public sealed class AliasHelpTests
{
    [Fact]
    public void A_command_is_listed_by_its_name_and_not_by_its_alias()
    {
        var ao = new AoOnModel { Width = 200 };

        string help = ao.Run("task", "--help").Out;

        Assert.Contains("\n  start <FILE>", help, StringComparison.Ordinal);
        Assert.Matches(@"Alias:\s+create\.", help);
        Assert.Equal(ExitCodes.Done, ao.Run("task", "create", "--help").Exit);
    }
}
