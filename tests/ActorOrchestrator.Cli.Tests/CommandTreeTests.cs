using System.CommandLine;
using ActorOrchestrator.Cli.Commands;
using ActorOrchestrator.Cli.Grammar;

namespace ActorOrchestrator.Cli.Tests;

/// <summary>
/// Goal: every verb is explained by an example that works, and shows what it would do before it does it.
/// Method: the tree itself names the verbs; their own examples are typed.
/// </summary>
public sealed class CommandTreeTests
{
    public static TheoryData<string> Verbs => [.. All(Tree()).Select(Words.Path)];

    [Theory]
    [MemberData(nameof(Verbs))]
    public void Help_ends_with_an_example_that_can_be_typed(string verb)
    {
        string help = new AoOnModel().Run([.. verb.Split(' ')[1..], "--help"]).Out;

        string example = Assert.Single(help.Split('\n'), line => line.Contains($" {verb}", StringComparison.Ordinal)
            && !line.Contains("options]", StringComparison.Ordinal));
        Assert.Null(UsageErrors.First(Ao.Parse(Tree(), Words.Complete(Tree(), Typed(example)))));
    }

    [Theory]
    [MemberData(nameof(Verbs))]
    public void A_dry_run_changes_nothing(string verb)
    {
        var ao = new AoOnModel { Input = "\nput /demo/new 1\n" };
        ao.Run("kv", "put", "/demo/greeting", "Hello");
        string leases = ao.Run("lease", "list").Out;
        long revision = ao.Etcd.Revision;

        string example = All(Tree()).Single(other => Words.Path(other).Equals(verb, StringComparison.Ordinal)).Example;
        ao.Run([.. Typed(example), "--dry-run"]);

        Assert.Equal((revision, leases), (ao.Etcd.Revision, ao.Run("lease", "list").Out));
    }

    [Theory]
    [MemberData(nameof(Verbs))]
    public void It_is_in_the_reference(string verb)
    {
        string reference = Path.Combine("docs", "reference", "ao.md");
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, reference)))
        {
            folder = folder.Parent ?? throw new DirectoryNotFoundException($"{reference} is not above the tests.");
        }

        Assert.Contains(
            $"| `{verb}` |", File.ReadAllText(Path.Combine(folder.FullName, reference)), StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_word_ao_shows_its_verbs()
    {
        AoOnModel.Result answer = new AoOnModel().Run();

        Assert.Equal(0, answer.Exit);
        Assert.Contains("kv ", answer.Out, StringComparison.Ordinal);
        Assert.Contains("--endpoints", answer.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Help_groups_all_commands_by_product_above_the_options()
    {
        string help = new AoOnModel().Run("--help").Out;

        Assert.Matches(@"(?s)MySQL migration commands:\n  task .*\netcd commands:\n  etcd .*\nOptions:\n", help);
        Assert.All(Tree().Subcommands, command => Assert.Matches($@"\n  {command.Name} +[A-Z]", help));
        Assert.All(help.Split('\n'), line => Assert.InRange(line.Length, 0, 80));
    }

    [Theory]
    [InlineData("kv", "kv --help")]
    [InlineData("store snapshot", "store snapshot --help")]
    [InlineData("help", "--help")]
    [InlineData("help lease revoke", "lease revoke --help")]
    public void A_noun_alone_and_help_show_the_help(string typed, string help)
    {
        AoOnModel.Result answer = new AoOnModel().Run(typed.Split(' '));

        Assert.Equal(new AoOnModel().Run(help.Split(' ')), answer);
        Assert.Equal((ExitCodes.Done, ""), (answer.Exit, answer.Error));
    }

    [Theory]
    [InlineData("bash", "complete ")]
    [InlineData("zsh", "compdef ")]
    [InlineData("fish", "complete ")]
    [InlineData("pwsh", "Register-ArgumentCompleter ")]
    public void Each_shell_has_a_script_that_asks_ao(string shell, string command)
    {
        string script = new AoOnModel().Run("completion", shell).Out;

        Assert.Contains(command, script, StringComparison.Ordinal);
        Assert.Contains("'[suggest]'", script, StringComparison.Ordinal);
    }

    // Behind "ao", which may itself stand behind a pipe.
    private static ImmutableArray<string> Typed(string example) =>
        Words.Split(example[(example.LastIndexOf("ao ", StringComparison.Ordinal) + 3)..]);

    internal static RootCommand Tree() => CommandTree.Create(new GlobalOptions());

    private static IEnumerable<Verb> All(Command command) =>
        command.Subcommands.SelectMany(All).Concat(command is Verb verb ? [verb] : []);
}
