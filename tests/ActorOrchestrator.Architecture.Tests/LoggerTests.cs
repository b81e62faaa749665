namespace ActorOrchestrator.Architecture.Tests;

/// <summary>
/// Goal: no package logs users' text unescaped.
/// Method: the text of each statement that creates a logger.
/// </summary>
public sealed class LoggerTests
{
    [Fact]
    public void Every_logger_that_a_package_creates_is_wrapped_in_an_escaping_logger()
    {
        ImmutableArray<SourceFile> sources = Repository.Sources("src/");

        Assert.NotEmpty(sources);
        Verdict.Holds(
            from source in sources
            from statement in string.Concat(source.Lines).Split(';')
            where statement.Contains(".CreateLogger", StringComparison.Ordinal)
            where !statement.Contains("EscapingLogger", StringComparison.Ordinal)
            where !statement.Contains("CreateLogger<EtcdClient>", StringComparison.Ordinal) // The client wraps its own.
            select $"{source.Path}: wrap the logger in an EscapingLogger.");
    }
}
