using System.Xml.Linq;
using ActorOrchestrator.TestRunner;

namespace ActorOrchestrator.TestSupport.Tests.Runner;

/// <summary>Goal: each test runs in <c>test</c> or in <c>test --slow</c>, or is named as not run.</summary>
public sealed class PlanTests
{
    private static readonly Need There = new("NeedsA", "A", [], () => true);
    private static readonly Need Missing = new("NeedsB", "B", [], () => false);

    [Theory]
    [InlineData("", "Pure: Tier!=Slow, Mixed: Tier!=Slow, Server: Tier!=Slow")]
    [InlineData("--slow", "Mixed: Tier=Slow, Packing: ")]
    [InlineData("--unit", "Pure: Tier!=Slow&Tier!=Full, Mixed: Tier=Unit")]
    [InlineData("--filter a|b", "Pure: a|b, Mixed: a|b, Server: a|b, Packing: a|b")]
    [InlineData("--slow --filter a|b", "Mixed: (Tier=Slow)&(a|b), Packing: a|b")]
    public void Options_select_projects_and_their_classes(string options, string jobs)
    {
        Plan plan = PlanOf(There, options);

        Assert.Equal(jobs, Jobs(plan));
        Assert.Empty(plan.NotRun);
    }

    [Theory]
    [InlineData(
        "", "Pure: Tier!=Slow, Mixed: Tier=Unit", "Mixed, except its unit tests. Missing: B.|Server. Missing: B.")]
    [InlineData("--slow", "", "Mixed. Missing: B.|Packing. Missing: B.")]
    [InlineData("--unit", "Pure: Tier!=Slow&Tier!=Full, Mixed: Tier=Unit", "")]
    public void What_needs_a_missing_program_is_named_and_the_rest_runs(string options, string jobs, string notRun)
    {
        Plan plan = PlanOf(Missing, options);

        Assert.Equal((jobs, notRun), (Jobs(plan), string.Join('|', plan.NotRun)));
    }

    [Theory]
    [InlineData("--unit --slow")]
    [InlineData("--filter")]
    [InlineData("--all")]
    public void Options_that_make_no_sense_are_refused(string options) =>
        Assert.Throws<FormatException>(() => Selection.Parse(options.Split(' ')));

    [Fact]
    public void A_project_file_says_what_it_needs_and_how_it_runs()
    {
        var project = TestProject.Parse("X", XDocument.Parse("""
            <Project><PropertyGroup>
              <NeedsEtcd>true</NeedsEtcd><NeedsMySql>false</NeedsMySql><MostlyWaits>true</MostlyWaits>
            </PropertyGroup></Project>
            """));

        Assert.Equal((Need.Etcd, false, true), (Assert.Single(project.Needs), project.IsSlow, project.MostlyWaits));
    }

    [Fact]
    public void A_program_that_only_slow_tests_need_takes_no_test_out_of_unit() => Assert.Equal(
        "Pure: Tier!=Slow&Tier!=Full, Mixed: Tier!=Slow&Tier!=Full, Server: Tier!=Slow&Tier!=Full",
        Jobs(PlanOf(Need.EtcdWhenSlow, "--unit")));

    [Fact]
    [Trait(Tier.Name, Tier.Unit)]
    [Trait("Other", Tier.Slow)]
    public void Tiers_are_read_from_the_assembly() =>
        Assert.Equal([Tier.Unit], TestProject.TiersIn(typeof(PlanTests).Assembly.Location));

    private static string Jobs(Plan plan) =>
        string.Join(", ", plan.Jobs.Select(job => $"{job.Project.Name}: {job.Filter}"));

    private static Plan PlanOf(Need need, string options) => Plan.Of(
        [new("Pure", []), new("Mixed", [need]), new("Server", [need]), new("Packing", [need], IsSlow: true)],
        Selection.Parse(options.Split(' ', StringSplitOptions.RemoveEmptyEntries)),
        project => project.Name is "Mixed" ? ImmutableHashSet.Create(Tier.Unit, Tier.Slow) : []);
}
