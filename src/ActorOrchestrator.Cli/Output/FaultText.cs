using System.Text.Json.Nodes;

namespace ActorOrchestrator.Cli.Output;

/// <summary>Errors as text. Pure.</summary>
internal static class FaultText
{
    private const string Red = "\e[31m";
    private const string Normal = "\e[0m";
    private const char Blank = Wrapping.Blank;

    /// <summary>Writes one in the form of the results.</summary>
    public static string Of(Fault fault, OutputFormat format, Screen screen) => format switch
    {
        OutputFormat.Json => JsonText.Json(Document(fault)),
        OutputFormat.Yaml => JsonText.Yaml(Document(fault)),
        _ => ForPeople(fault, screen),
    };

    private static JsonObject Document(Fault fault) => new()
    {
        ["code"] = fault.Code,
        ["message"] = fault.Message,
        ["cause"] = fault.Cause,
        ["workaround"] = fault.Workaround,
        ["details"] = new JsonArray([.. fault.Details.Select(detail => (JsonNode)detail)]),
    };

    /// <summary>The code stands out on the left; a paragraph for each of what, why and what to do.</summary>
    /// <remarks>What is to be typed stays on one line.</remarks>
    private static string ForPeople(Fault fault, Screen screen)
    {
        // Much of it is what others have said: a server, a member, a file.
        string name = UserText.Escape(fault.Code);
        int indent = name.Length + 2;
        int width = Math.Max(indent + 20, screen.Width ?? 120) - indent;
        string[] lines =
        [
            .. Wrapping.Lines(fault.Message, width), .. fault.SaysWhy ? [] : Wrapping.Lines(fault.Cause, width),
            .. Wrapping.Lines($"{fault.Workaround} More:{Blank}ao{Blank}error{Blank}{name}", width),
        ];
        IEnumerable<string> details =
            fault.Details.TakeLast(Limits.DetailLines).Select(line => UserText.Escape(line));
        string code = screen.Colours ? $"{Red}{name}{Normal}" : name;
        return $"{code}  {string.Join("\n" + new string(' ', indent), lines.Concat(details))}\n";
    }
}
