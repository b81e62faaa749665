using System.Text;
using ActorOrchestrator.Context.Options;
using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace ActorOrchestrator.Configuration;

/// <summary>Reads the options of one orchestrator from HOCON: what stands below <c>actororchestrator.{name}</c>.
/// </summary>
internal static class HoconFile
{
    public const string Root = "actororchestrator";

    private const int MaxSubstitutions = 100;

    private static readonly UTF8Encoding StrictUtf8 =
        new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <param name="path">As it was given; messages repeat it.</param>
    /// <param name="orchestrator">Its name.</param>
    /// <param name="reactors">The names of its reactors.</param>
    /// <param name="faults">What makes the file unusable as a whole.</param>
    public static IEnumerable<OptionLine> Read(
        string path, string orchestrator, IReadOnlyCollection<string> reactors, List<OptionFault> faults)
    {
        var source = new OptionSource(path);
        string file = File.Exists(path) ? path : Path.Combine(AppContext.BaseDirectory, path);
        if (!File.Exists(file))
        {
            faults.Add(new OptionFault(
                "AO-CFG-0007", $"{path} is neither in {Environment.CurrentDirectory} nor beside the program.", source));
            return [];
        }

        try
        {
            // Akka's parser overlooks a sign that is the last letter.
            string text = File.ReadAllText(file, StrictUtf8) + "\n";
            HoconBrackets.Check(text);
            OptionNode[] nodes = [.. Nodes(ConfigurationFactory.ParseString(text, RefuseInclude), source)];
            RequireSection(nodes, orchestrator, source, faults);
            return [.. OptionNode.Lines(nodes, orchestrator, reactors)];
        }
        catch (Exception fault) when (fault is ConfigurationException or FormatException or IOException
            or UnauthorizedAccessException or DecoderFallbackException)
        {
            string why = fault is DecoderFallbackException ? "It is not UTF-8. Save it as UTF-8." : fault.Message;
            faults.Add(new OptionFault("AO-CFG-0007", $"{path} cannot be read: {why}", source));
            return [];
        }
    }

    /// <summary>The keys of HOCON that Akka.NET has parsed.</summary>
    /// <param name="config">Null if there is none.</param>
    /// <param name="source">Where it comes from.</param>
    public static IEnumerable<OptionNode> Nodes(Config? config, OptionSource source) => Nodes(config?.Root, source);

    // Read when asked for: a substitution can make a section that contains itself.
    private static IEnumerable<OptionNode> Nodes(HoconValue? section, OptionSource source) =>
        from item in section?.GetObject()?.Items ?? [with(StringComparer.Ordinal)]
        select new OptionNode(
            item.Key, RequireNoCycle(item.Value).GetString(), source,
            item.Value.IsArray() ? [new OptionNode("0", null, source, [])] : Nodes(item.Value, source));

    // Akka follows substitutions without a limit, and a stack overflow cannot be caught.
    private static HoconValue RequireNoCycle(HoconValue value, int depth = 0)
    {
        foreach (HoconSubstitution next in value.Values.OfType<HoconSubstitution>())
        {
            _ = depth < MaxSubstitutions
                ? RequireNoCycle(next.ResolvedValue, depth + 1)
                : throw new FormatException($"The substitution ${{{next.Path}}} refers to itself.");
        }

        return value;
    }

    private static HoconRoot RefuseInclude(string file) =>
        throw new FormatException("It has an include, which is not read. Pass both files to WithHocon.");

    // Who names a file wants it to count.
    private static void RequireSection(
        IEnumerable<OptionNode> nodes, string orchestrator, OptionSource source, List<OptionFault> faults)
    {
        string[] all = [.. nodes.Where(node => OptionNames.IsSame(node.Key, Root)).SelectMany(node => node.Below)
            .Select(section => section.Key)];
        if (OptionNames.Find(orchestrator, all) is null)
        {
            string section = $"{Root}.{orchestrator}";
            faults.Add(new OptionFault(
                "AO-CFG-0002",
                $"{source} has no section {section}" + (all.Length > 0
                    ? $"; it has: {string.Join(", ", all)}."
                    : $". Put {section} {{ }} around the options."),
                source));
        }
    }
}
