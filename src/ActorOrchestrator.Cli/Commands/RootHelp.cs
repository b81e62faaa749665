using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands;

/// <summary>The text of <c>ao --help</c>: the commands by product, then the global options. Pure.</summary>
internal static class RootHelp
{
    private const string Indent = "  ";

    // The commands of dm can be run without that word, so the most common ones are listed too.
    private static readonly ImmutableArray<(string Title, string[] Names)> Groups =
    [
        ("Cluster commands", ["status", "dev", "node", "dashboard", "member", "leader", "secret", "events", "explain"]),
        ("Entity, job and reactor commands", ["entity", "job", "inbox", "schedule", "tree", "quarantine", "watch"]),
        ("MySQL migration commands", ["task", "source", "dm"]),
        ("Change data capture commands", ["feed"]),
        ("etcd commands", ["etcd", "store", "endpoint", "kv", "lease", "election"]),
    ];

    /// <param name="root">The command tree.</param>
    /// <param name="width">Of the terminal; null if the output is not one.</param>
    public static string Of(Command root, int? width)
    {
        Command[] commands = [.. root.Subcommands.Where(command => !command.Hidden)];
        Command[] withNested = [.. commands, .. commands.Single(command => command.Name is "dm").Subcommands];
        IEnumerable<string> others = commands.Select(command => command.Name)
            .Except(Groups.SelectMany(group => group.Names), StringComparer.Ordinal);
        int nameWidth = commands.Max(command => command.Name.Length);

        List<string> lines = [$"{root.Description}", "", "Usage:", $"{Indent}ao <command> [options]"];
        foreach ((string title, string[] names) in Groups.Add(("Other commands", [.. others])))
        {
            lines.AddRange("", $"{title}:");
            foreach (string name in names)
            {
                Command command = withNested.First(one => one.Name.Equals(name, StringComparison.Ordinal));
                lines.AddRange(Entry(name, nameWidth, command.Description, width));
            }
        }

        Option[] options = [.. root.Options.Where(option => !option.Hidden)];
        int usageWidth = options.Max(option => UsageOf(option).Length);
        lines.AddRange("", "Options:");
        lines.AddRange(options.SelectMany(option => Entry(UsageOf(option), usageWidth, option.Description, width)));
        lines.AddRange("", "Run ao <command> --help for its options and an example.");
        return string.Concat(lines.Select(line => line + "\n"));
    }

    private static string UsageOf(Option option)
    {
        IEnumerable<string> names = option.Aliases.Where(alias => alias is ['-', not '?', ..]).Append(option.Name)
            .OrderBy(name => name.Length);
        return string.Join(", ", names) + (option.HelpName is { } value ? $" <{value}>" : "");
    }

    private static IEnumerable<string> Entry(string name, int nameWidth, string? description, int? width)
    {
        const int MinTextWidth = 20;
        string head = Indent + name.PadRight(nameWidth) + Indent;
        int textWidth = Math.Max(MinTextWidth, (width ?? int.MaxValue) - head.Length);
        return Wrapping.Lines(description ?? "", textWidth)
            .Select((line, index) => (index == 0 ? head : new string(' ', head.Length)) + line);
    }
}
