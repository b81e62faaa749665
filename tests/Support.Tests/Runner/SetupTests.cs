using ActorOrchestrator.TestRunner;

namespace ActorOrchestrator.TestSupport.Tests.Runner;

/// <summary>Goal: nothing is installed unannounced, or against an answer; in CI nothing may stay missing.</summary>
public sealed class SetupTests
{
    private readonly StringWriter _output = new();
    private bool _isInstalled;

    [Theory]
    [InlineData(null, false)]
    [InlineData("y\n", false)]
    [InlineData(" Yes\n", false)]
    [InlineData("n\n", true)]
    public void What_is_missing_is_listed_before_it_is_installed(string? answer, bool isCi)
    {
        Assert.True(Install(answer, isCi));

        Assert.Matches(
            @"(?s)^[^\n]*To be installed [^\n]*:\s+a-server: with apt-get, as root.*ran sh \S+debian\.sh a-server\s+$",
            $"{_output}");
        Assert.Equal(answer is not null && !isCi, $"{_output}".Contains("[y/N]", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("n\n")]
    [InlineData("\n")]
    [InlineData("")]
    public void Without_a_yes_nothing_is_installed_and_the_run_continues(string answer)
    {
        Assert.True(Install(answer, isCi: false));

        Assert.False(_isInstalled);
        Assert.Contains("A is missing, so its tests will be skipped.", $"{_output}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, 100)]
    [InlineData(false, 0)]
    public void In_CI_a_program_that_cannot_be_installed_fails_the_run(bool hasInstaller, int exitCode)
    {
        Assert.False(Install(answer: null, isCi: true, hasInstaller, exitCode));
        Assert.True(Install(answer: null, isCi: false, hasInstaller, exitCode));

        Assert.Contains(
            hasInstaller ? "see artifacts/install.log" : "Its Debian packages are a-server",
            $"{_output}",
            StringComparison.Ordinal);
    }

    [Fact]
    public void If_all_is_there_nothing_is_said_or_asked()
    {
        _isInstalled = true;

        Assert.True(Install("n\n", isCi: false));

        Assert.Empty($"{_output}");
    }

    [Fact]
    public void A_variable_that_names_a_missing_program_is_blamed_and_no_package_is_installed()
    {
        Assert.False(Install(answer: null, isCi: true, chosenBy: "AO_A"));

        Assert.StartsWith("A is missing. Correct or unset AO_A,", $"{_output}", StringComparison.Ordinal);
    }

    [Fact]
    public void What_only_a_slow_project_needs_is_installed_only_for_the_slow_tests()
    {
        var slow = new TestProject("A.Tests", [Need.Patroni], IsSlow: true);

        Assert.Empty(new Selection().NeedsOf(slow));
        Assert.Empty(new Selection(Filter: "Name~A").NeedsOf(slow));
        Assert.Equal([Need.Patroni], new Selection(IsSlow: true).NeedsOf(slow));
        Assert.Equal([Need.Patroni], new Selection().NeedsOf(slow with { IsSlow = false }));
    }

    [Fact]
    public void What_only_the_slow_tests_of_a_project_need_is_not_installed_for_the_others()
    {
        var release = new Need("NeedsOld", "Old", [], () => false) { IsSlow = true };
        var project = new TestProject("A.Tests", [release]);

        Assert.Empty(new Selection().NeedsOf(project));
        Assert.Equal([release], new Selection(IsSlow: true).NeedsOf(project));
    }

    [Fact]
    public void What_Debian_lacks_is_installed_from_conda_forge_and_nothing_else_with_it()
    {
        var need = new Need("NeedsC", "C", [], () => _isInstalled) { Conda = new("c-folder", "cd", ["c-server=1"]) };

        Assert.True(Install(answer: null, isCi: true, need: need));

        Assert.Equal(
            ["ran sh .ci/install-conda.sh c-folder cd c-server=1"],
            $"{_output}".Split(Environment.NewLine).Where(line => line.StartsWith("ran ", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_test_run_unpacks_into_the_cache_without_asking_and_never_installs_as_root()
    {
        var need = new Need("NeedsA", "A", ["a-server"], () => _isInstalled) { Launcher = "ad" };

        Assert.True(Install("n\n", isCi: false, need: need, isSystemWide: false));

        Assert.Equal(
            [$"ran sh .ci/unpack-debian.sh {Need.Cache} ad a-server"],
            $"{_output}".Split(Environment.NewLine).Where(line => line.StartsWith("ran ", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_test_run_only_names_what_would_have_to_be_installed_as_root()
    {
        Assert.True(Install(answer: null, isCi: false, isSystemWide: false));

        Assert.Equal(
            "A is missing, so its tests will be skipped. Run ./build.sh install, which installs it as root.",
            $"{_output}".Trim());
    }

    [Theory]
    [InlineData(null, true, "A is missing. B runs in its place.")]
    [InlineData("AO_A", false, "Correct or unset AO_A")]
    public void CI_continues_without_an_optional_program_unless_a_variable_names_it(
        string? chosenBy, bool continues, string message)
    {
        var need = new Need("NeedsA", "A", ["a-server"], () => false)
        {
            Launcher = "ad",
            Fallback = "B runs in its place.",
            ChosenBy = chosenBy,
        };

        Assert.Equal(continues, Install(answer: null, isCi: true, exitCode: 100, need: need, isSystemWide: false));

        Assert.Contains(message, $"{_output}", StringComparison.Ordinal);
    }

    private bool Install(
        string? answer, bool isCi, bool hasInstaller = true, int exitCode = 0, string? chosenBy = null,
        Need? need = null, bool isSystemWide = true)
    {
        var setup = new Setup
        {
            IsCi = isCi,
            IsSystemWide = isSystemWide,
            Output = _output,
            Keyboard = answer is null ? null : new StringReader(answer),
            HasProgram = _ => hasInstaller,
            Execute = command =>
            {
                _output.WriteLine($"ran {string.Join(' ', command)}");
                _isInstalled = exitCode == 0;
                return exitCode;
            },
        };
        need ??= new Need("NeedsA", "A", ["a-server"], () => _isInstalled) { ChosenBy = chosenBy };
        return setup.Install([need, need, new Need("NeedsB", "B", ["b-server"], () => true)]);
    }
}
