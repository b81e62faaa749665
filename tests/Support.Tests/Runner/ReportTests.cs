using System.Xml.Linq;
using ActorOrchestrator.TestRunner;

namespace ActorOrchestrator.TestSupport.Tests.Runner;

/// <summary>Goal: a run passes only if tests ran and nothing failed, and its last lines say so.</summary>
public sealed class ReportTests
{
    private static readonly ProjectResult Good = Project(0, Test("A", "Passed"));

    [Fact]
    public void The_last_lines_name_what_failed_and_what_did_not_run_and_then_the_sum()
    {
        TestResult skipped = Test("C", "NotExecuted") with { Message = "Y is missing." };
        var report = new Report(
            [Good, Project(1, Test("B", "Timeout"), skipped, skipped with { Name = "D" })], IsFiltered: false);

        Assert.False(report.HasPassed);
        Assert.Equal(
            ["Failed: B.test", "Skipped 2: Y is missing.", "1 passed, 1 failed, 2 skipped"],
            report.Lines().TakeLast(3));
    }

    [Fact]
    public void A_repeated_test_that_failed_once_fails_the_run_and_is_counted()
    {
        var report = new Report([Good, Project(1, Test("A", "Failed")), Good], IsFiltered: true);

        Assert.False(report.HasPassed);
        Assert.Equal(["Failed: A.test (1 of 3 runs)", "2 passed, 1 failed"], report.Lines().TakeLast(2));
    }

    [Fact]
    public void A_project_that_crashes_after_some_tests_have_passed_fails_the_run() =>
        Assert.False(new Report([Good, Good with { ExitCode = 1 }], IsFiltered: true).HasPassed);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_project_without_results_passes_only_under_a_filter(bool isFiltered) =>
        Assert.Equal(isFiltered, new Report([Good, Project(0)], isFiltered).HasPassed);

    [Fact]
    public void A_run_in_which_no_test_ran_fails() =>
        Assert.False(new Report([Project(0, Test("A", "NotExecuted"))], IsFiltered: true).HasPassed);

    [Fact]
    public void In_CI_a_skipped_test_fails_the_run()
    {
        var report = new Report([Good, Project(0, Test("B", "NotExecuted"))], IsFiltered: false);

        Assert.True(report.HasPassed);
        Assert.False((report with { RequiresAll = true }).HasPassed);
    }

    [Fact]
    public void The_sum_of_the_processor_time_shows_how_much_of_the_machine_was_unused()
    {
        ProjectResult busy = Good with { ProcessorTime = TimeSpan.FromSeconds(75) };

        Assert.Matches(
            "100 s +150 s of CPU +in all; 25% of 2 cores",
            new Report([busy, busy], IsFiltered: false).LineOfAll(TimeSpan.FromSeconds(100), cores: 2));
    }

    [Fact]
    public void The_ten_slowest_classes_are_listed_with_the_sum_of_their_tests()
    {
        TestResult[] tests =
            [.. Enumerable.Range(1, 12).Select(n => Test($"N.C{n}", "Passed", n)), Test("N.C1", "Passed", 20)];

        string[] lines = [.. new Report([Project(0, tests)], IsFiltered: false).Lines().Skip(1).SkipLast(1)];

        Assert.Equal(10, lines.Length);
        Assert.Matches("^ +21 s +P +C1$", lines[0]);
        Assert.Matches("^ +4 s +P +C4$", lines[^1]);
    }

    [Fact]
    public void Results_are_read_from_a_trx_file() => Assert.Equal(
        [new TestResult("N.C", "N.C.t(x: 1.5)", "Failed", TimeSpan.FromSeconds(61.5)) { Message = "why" }],
        TestResult.Read(XDocument.Parse("""
            <TestRun xmlns="http://microsoft.com/schemas/VisualStudio/TeamTest/2010">
              <Results>
                <UnitTestResult testId="7" testName="N.C.t(x: 1.5)" duration="00:01:01.5000000" outcome="Failed">
                  <Output><ErrorInfo><Message>why</Message></ErrorInfo></Output>
                </UnitTestResult>
              </Results>
              <TestDefinitions><UnitTest id="7"><TestMethod className="N.C" name="t" /></UnitTest></TestDefinitions>
            </TestRun>
            """)).AsEnumerable());

    private static TestResult Test(string name, string outcome, int seconds = 0) =>
        new(name, $"{name}.test", outcome, TimeSpan.FromSeconds(seconds));

    private static ProjectResult Project(int exitCode, params TestResult[] tests) =>
        new("P", exitCode, TimeSpan.Zero, [.. tests]);
}
