using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using ActorOrchestrator.Configuration;

namespace ActorOrchestrator.Tests.Configuration;

/// <summary>Prints options with their documentation as HOCON.</summary>
internal static partial class OptionDocument
{
    public const string Orchestrator = "orders";
    public const string Reactor = "Rebalancer";

    private const string Head = """
        # Every option of an orchestrator with its default. This file is printed from the option classes.
        #
        # An application names a file of its own by o.WithHocon("orders.conf"), and writes into it only what differs.
        # The same options can stand in appsettings.json and other places: see docs/library/configuration.md.
        # Durations and sizes need a unit. What is commented out follows from other options.


        """;

    private const int Width = 118;

    private static readonly Dictionary<string, XElement> Members =
        XDocument.Load(Path.Combine(AppContext.BaseDirectory, "ActorOrchestrator.xml")).Descendants("member")
            .ToDictionary(member => member.Attribute("name")!.Value, StringComparer.Ordinal);

    public static string Print()
    {
        var text = new StringBuilder(Head.ReplaceLineEndings("\n"));
        text.Append(HoconFile.Root).Append('.').Append(Orchestrator).Append(" {\n");
        Print(text, typeof(OrchestratorOptions), OptionTable.OfOrchestrator, "  ");
        text.Append("  # One section for each reactor, by its name.\n")
            .Append("  ").Append(OptionTable.Reactors).Append('.').Append(Reactor).Append(" {\n");
        Print(text, typeof(ReactorOptions), OptionTable.OfReactor, "    ");
        return text.Remove(text.Length - 1, 1).Append("  }\n}\n").ToString();
    }

    /// <summary>What the documentation says of the values of an option.</summary>
    public static string ValueOf(Type type, Option option) => Plain(MemberOf(type, option).Element("value")!);

    private static void Print(StringBuilder text, Type type, ImmutableArray<Option> options, string indent)
    {
        foreach (Option option in options)
        {
            string summary = Plain(MemberOf(type, option).Element("summary")!);
            foreach (string line in Wrap($"{summary} {ValueOf(type, option)}", Width - indent.Length))
            {
                text.Append(indent).Append("# ").Append(line).Append('\n');
            }

            // Units stand at their numbers, as in all HOCON.
            string value = option.Default is { } usual ? option.Write(usual) : "…";
            text.Append(indent).Append(option.Default is null ? "# " : "")
                .Append(option.Key).Append(" = ").Append(Unit.Replace(value, "${number}${unit}")).Append("\n\n");
        }
    }

    private static XElement MemberOf(Type type, Option option) =>
        Members.GetValueOrDefault($"P:{type.Namespace}.Advanced{type.Name}.{option.Name}")
            ?? Members[$"P:{type.FullName}.{option.Name}"];

    private static string Plain(XElement element) => Spaces.Replace(
        string.Concat(element.Nodes().Select(node => node switch
        {
            XElement { Name.LocalName: "see" } see => Key(see.Attribute("cref")!.Value),
            XElement other => other.Value,
            _ => node.ToString(),
        })),
        " ").Trim().Replace("The default is null: ", "Default: ", StringComparison.Ordinal);

    // Options and choices have keys; everything else keeps its name.
    private static string Key(string reference) => reference.Split('(', '`')[0].Split('.')[^1] switch
    {
        "InfiniteTimeSpan" => "infinite",
        var name when reference[0] is 'P' or 'F' => OptionText.Kebab(name),
        var name => name,
    };

    private static IEnumerable<string> Wrap(string text, int width)
    {
        string line = "";
        foreach (string word in text.Split(' '))
        {
            if (line.Length > 0 && line.Length + word.Length + 1 > width - 2)
            {
                yield return line;
                line = "";
            }

            line += line.Length > 0 ? $" {word}" : word;
        }

        yield return line;
    }

    [GeneratedRegex(@"\s+", RegexOptions.ExplicitCapture)]
    private static partial Regex Spaces { get; }

    [GeneratedRegex(@"^(?<number>[\d.]+) (?<unit>\w+)$", RegexOptions.ExplicitCapture)]
    private static partial Regex Unit { get; }
}
