using System.Xml.Linq;
using ActorOrchestrator.TestRunner;

namespace ActorOrchestrator.TestSupport.Tests.Runner;

/// <summary>Goal: each test runs in <c>test</c> or in <c>--slow</c>, whichever servers are installed.</summary>
public sealed class PlanTests
{
    private const string Default = "Tier!=Slow&Tier!=Alone";
    private const string Found = "(Tier!=Alone)&(a|b)", FoundAlone = "Packing.Alone: (Tier=Alone)&(a|b)";

    private static readonly Need There = new("NeedsA", "A", [], () => true);
    private static readonly Need Missing = new("NeedsB", "B", [], () => false);

    [Theory]
    [InlineData("", $"Pure: {Default}, Mixed: {Default}, Server: {Default}")]
    [InlineData("--slow", "Mixed: Tier=Slow&Tier!=Alone, Packing: Tier!=Alone, Packing.Alone: Tier=Alone")]
    [InlineData("--unit", $"Pure: {Default}&Tier!=Full, Mixed: Tier=Unit&{Default}")]
    [InlineData("--filter a|b", $"Pure: {Found}, Mixed: {Found}, Server: {Found}, Packing: {Found}, {FoundAlone}")]
    [InlineData("--slow --filter a|b", $"Mixed: (Tier=Slow&Tier!=Alone)&(a|b), Packing: {Found}, {FoundAlone}")]
    public void Options_select_projects_and_their_classes(string options, string jobs) =>
        Assert.Equal(jobs, Jobs(PlanOf(There, options)));

    [Fact]
    public void A_project_that_only_computes_runs_in_the_background_and_a_marked_test_runs_alone() => Assert.Equal(
        [Lane.Background, Lane.Shared, Lane.Shared, Lane.Shared, Lane.Alone],
        PlanOf(There, "--filter a").Select(job => job.Lane));

    [Fact]
    public void The_default_tests_do_not_need_the_assembly_of_a_slow_project() => Assert.Empty(Plan.Of(
        [new("Packing", [], IsSlow: true)], Selection.Parse([]), _ => throw new FileNotFoundException()));

    [Theory]
    [InlineData("")]
    [InlineData("--slow")]
    [InlineData("--unit")]
    public void A_project_whose_program_is_missing_still_runs_so_that_its_tests_are_reported(string options) =>
        Assert.Equal(Jobs(PlanOf(There, options)), Jobs(PlanOf(Missing, options)));

    [Theory]
    [InlineData("--library", false)]
    [InlineData("--unit", true)]
    public void Library_leaves_out_the_other_projects(string option, bool coversOthers)
    {
        var selection = Selection.Parse([option]);

        Assert.True(selection.Covers(new TestProject("Own", []) { IsOfLibrary = true }));
        Assert.Equal(coversOthers, selection.Covers(new TestProject("Other", [])));
    }

    [Fact]
    public void Repeat_runs_again_what_passed_or_failed_each_round_with_its_own_files()
    {
        static ProjectResult Result(string project, params string[] outcomes) => new(
            project, 0, TimeSpan.Zero, [.. outcomes.Select(one => new TestResult("C", "t", one, TimeSpan.Zero))]);
        ImmutableArray<ProjectResult> first =
            [Result("Pure", "Passed"), Result("Mixed", "Failed"), Result("Server", "NotExecuted"), Result("Packing")];
        ImmutableArray<Job> jobs = PlanOf(There, "--filter a");

        Assert.Equal(
            ["Pure.2", "Mixed.2", "Pure.3", "Mixed.3"],
            Plan.Repetitions(jobs, first, Selection.Parse(["--repeat", "3"]).Rounds).Select(job => job.FileName));
        Assert.Empty(Plan.Repetitions(jobs, first, Selection.Parse([]).Rounds));
    }

    [Theory]
    [InlineData("--unit --slow")]
    [InlineData("--since")]
    [InlineData("--filter")]
    [InlineData("--all")]
    [InlineData("--repeat")]
    [InlineData("--repeat 0")]
    [InlineData("--repeat many")]
    [InlineData("--repeat 10001")]
    public void Options_that_make_no_sense_are_refused(string options) =>
        Assert.Throws<FormatException>(() => Selection.Parse(options.Split(' ')));

    [Fact]
    public void A_project_file_says_what_it_needs_and_how_it_runs()
    {
        var project = TestProject.Parse("X", XDocument.Parse("""
            <Project><PropertyGroup>
              <NeedsEtcd>true</NeedsEtcd><NeedsMySql>false</NeedsMySql><OnlyComputes>true</OnlyComputes>
            </PropertyGroup></Project>
            """));

        Assert.Equal((Need.Etcd, false, true), (Assert.Single(project.Needs), project.IsSlow, project.OnlyComputes));
    }

    [Fact]
    public void A_program_that_only_slow_tests_need_takes_no_test_out_of_unit() => Assert.Equal(
        $"Pure: {Default}&Tier!=Full, Mixed: {Default}&Tier!=Full, Server: {Default}&Tier!=Full",
        Jobs(PlanOf(Need.EtcdWhenSlow, "--unit")));

    [Fact]
    [Trait(Tier.Name, Tier.Unit)]
    [Trait("Other", Tier.Slow)]
    public void Tiers_are_read_from_the_assembly() =>
        Assert.Equal([Tier.Unit], TestProject.TiersIn(typeof(PlanTests).Assembly.Location));

    private static string Jobs(ImmutableArray<Job> jobs) =>
        string.Join(", ", jobs.Select(job => $"{job.Name}: {job.Filter}"));

    private static ImmutableArray<Job> PlanOf(Need need, string options) => Plan.Of(
        [
            new("Pure", [], OnlyComputes: true), new("Mixed", [need]), new("Server", [need]),
            new("Packing", [need], IsSlow: true),
        ],
        Selection.Parse(options.Split(' ', StringSplitOptions.RemoveEmptyEntries)),
        project => project.Name switch
        {
            "Mixed" => ImmutableHashSet.Create(Tier.Unit, Tier.Slow),
            "Packing" => [Tier.Alone],
            _ => [],
        });
}
