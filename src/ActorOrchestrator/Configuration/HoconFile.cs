using System.Text;
using System.Text.Unicode;
using ActorOrchestrator.Context.Options;
using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace ActorOrchestrator.Configuration;

/// <summary>Reads the options of one orchestrator from HOCON: what stands below <c>actororchestrator.{name}</c>.
/// </summary>
internal static class HoconFile
{
    public const string Root = "actororchestrator";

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
            string text = Decode(File.ReadAllBytes(file)) + "\n";
            var keys = new HoconKeys(text);
            OptionNode[] nodes =
            [
                .. Nodes(ConfigurationFactory.ParseString(text), key => source with { Line = keys.LineOf(key) }),
            ];
            RequireSection(nodes, orchestrator, source, faults);
            return [.. OptionNode.Lines(nodes, orchestrator, reactors)];
        }
        catch (Exception fault) when (fault is ConfigurationException or FormatException or IOException
            or UnauthorizedAccessException)
        {
            faults.Add(new OptionFault("AO-CFG-0007", $"{path} cannot be read: {fault.Message}", source));
            return [];
        }
    }

    // Else letters that an editor has saved in another way become "�" without a word.
    private static string Decode(byte[] file)
    {
        var strict = new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);
        using var reader = new StreamReader(new MemoryStream(file), strict);
        try
        {
            return reader.ReadToEnd();
        }
        catch (DecoderFallbackException foreign)
        {
            ReadOnlySpan<byte> bytes = file;
            int line = 1;
            foreach (Range part in bytes.Split((byte)'\n'))
            {
                if (!Utf8.IsValid(bytes[part]))
                {
                    break;
                }

                line++;
            }

            throw new FormatException($"Line {line} is not UTF-8. Save the file in that encoding.", foreign);
        }
    }

    /// <summary>The keys of HOCON that Akka.NET has parsed.</summary>
    /// <param name="config">Null if there is none.</param>
    /// <param name="find">Says where a key stands.</param>
    public static IEnumerable<OptionNode> Nodes(Config? config, Func<ImmutableArray<string>, OptionSource> find) =>
        Nodes(config?.Root, [], find);

    // Read when asked for: a substitution can make a section that contains itself.
    private static IEnumerable<OptionNode> Nodes(
        HoconValue? section, ImmutableArray<string> above, Func<ImmutableArray<string>, OptionSource> find) =>
        from item in section?.GetObject()?.Items ?? []
        let path = above.Add(item.Key)
        let source = find(path)
        select new OptionNode(
            item.Key, item.Value.GetString(), source,
            item.Value.IsArray() ? [new OptionNode("0", null, source, [])] : Nodes(item.Value, path, find));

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
