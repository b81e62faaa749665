using System.Globalization;
using System.Reflection;
using System.Text;
using ActorOrchestrator.Context.Telemetry;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Tests.Context.Telemetry;

/// <summary>
/// Goal: who reads a log line finds its id in the reference, and every warning leads to the catalogue of errors.
/// Method: the orchestrator's table in <c>docs/reference/logs.md</c> is printed from the attributes of the log methods.
/// </summary>
public sealed class LogReferenceTests
{
    private const string Page = "docs/reference/logs.md";

    private const string Head = """
        ## The orchestrator

        Messages may contain keys, but never values. This table is generated from the code.

        | id | level | name | message |
        | --- | --- | --- | --- |

        """;

    private static readonly LoggerMessageAttribute[] Events =
    [
        .. from type in new[]
           {
               typeof(OrchestratorTelemetry), typeof(TreeTelemetry), typeof(JobTelemetry), typeof(ScheduleTelemetry),
           }
           from method in type.GetMethods(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
           let attribute = method.GetCustomAttribute<LoggerMessageAttribute>()
           where attribute is not null
           orderby attribute.EventId
           select attribute,
    ];

    [Fact]
    public void The_reference_is_what_the_code_logs()
    {
        string page = File.ReadAllText(Checkout.PathOf(Page));
        int start = page.IndexOf("## The orchestrator\n", StringComparison.Ordinal);
        Assert.True(start >= 0, $"{Page} has no section for the orchestrator.");
        int end = page.IndexOf("\n## ", start, StringComparison.Ordinal);
        Assert.True(end >= 0, $"{Page} has no section after that of the orchestrator.");

        var text = new StringBuilder(Head.ReplaceLineEndings("\n"));
        foreach (LoggerMessageAttribute one in Events)
        {
            text.Append(
                CultureInfo.InvariantCulture, $"| {one.EventId} | {one.Level} | {one.EventName} | {one.Message} |\n");
        }

        Checkout.Is(Page, $"{page[..start]}{text}{page[end..]}");
    }

    [Fact]
    public void Warnings_and_errors_carry_a_code()
    {
        Assert.NotEmpty(Events);
        Assert.All(
            Events.Where(one => one.Level >= LogLevel.Warning),
            one => Assert.Contains("{Code}", one.Message, StringComparison.Ordinal));
    }
}
