namespace ActorOrchestrator.Architecture.Tests;

/// <summary>
/// Goal: the commands of <c>ao</c> parse and print; what changes a database server is in a library.
/// Method: their sources as text.
/// </summary>
public sealed class CommandTests
{
    [Fact]
    public void No_command_sets_a_global_variable_of_a_database_server()
    {
        ImmutableArray<SourceFile> commands = Repository.Sources("src/ActorOrchestrator.Cli/Commands/");

        Assert.NotEmpty(commands);
        Verdict.Holds(commands.Where(source => source.Says("SET GLOBAL"))
            .Select(source => $"{source.Path}: SET GLOBAL belongs in a library."));
    }
}
