using System.Globalization;
using System.Xml.Linq;

namespace ActorOrchestrator.TestRunner;

/// <summary>How one test ended.</summary>
/// <param name="Class">With its namespace.</param>
/// <param name="Name">With its class and arguments.</param>
/// <param name="Outcome"><c>Passed</c>, <c>NotExecuted</c>, or a failure.</param>
/// <param name="Duration">Without the fixtures of its class.</param>
internal sealed record TestResult(string Class, string Name, string Outcome, TimeSpan Duration)
{
    /// <summary>Why it was skipped or failed.</summary>
    public string? Message { get; init; }

    public bool HasPassed => Outcome is "Passed";

    public bool WasSkipped => Outcome is "NotExecuted";

    public bool HasFailed => !HasPassed && !WasSkipped;

    /// <summary>The results in a file of <c>dotnet test --logger trx</c>.</summary>
    public static ImmutableArray<TestResult> Read(XDocument trx)
    {
        XNamespace schema = trx.Root!.Name.Namespace;
        ILookup<string?, string?> classes = trx.Descendants(schema + "UnitTest").ToLookup(
            test => (string?)test.Attribute("id"),
            test => (string?)test.Element(schema + "TestMethod")?.Attribute("className"),
            StringComparer.Ordinal);
        return
        [
            .. trx.Descendants(schema + "UnitTestResult").Select(result => new TestResult(
                classes[(string?)result.Attribute("testId")].FirstOrDefault() ?? "",
                (string?)result.Attribute("testName") ?? "",
                (string?)result.Attribute("outcome") ?? "",
                TimeSpan.Parse((string?)result.Attribute("duration") ?? "0", CultureInfo.InvariantCulture))
            {
                Message = (string?)result.Descendants(schema + "Message").FirstOrDefault(),
            }),
        ];
    }
}

/// <summary>How one job ended.</summary>
/// <param name="Project">The name of the job.</param>
/// <param name="ExitCode">Of <c>dotnet test</c>; a crash or a hang shows only here.</param>
/// <param name="Elapsed">From start to end, whatever ran beside it.</param>
/// <param name="Tests">Those that have ended.</param>
internal sealed record ProjectResult(string Project, int ExitCode, TimeSpan Elapsed, ImmutableArray<TestResult> Tests)
{
    /// <summary>With the programs that its tests have started and waited for. Windows does not report it.</summary>
    public TimeSpan? ProcessorTime { get; init; }
}
