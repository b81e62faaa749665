using System.Collections;
using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator.Configuration;

/// <summary>Reads the options of one orchestrator from variables such as <c>ACTORORCHESTRATOR__ORDERS__SESSIONTTL</c>.
/// </summary>
internal static class EnvironmentLines
{
    private const string Separator = "__";

    /// <param name="variables">Of the process.</param>
    /// <param name="orchestrator">Its name.</param>
    /// <param name="reactors">The names of its reactors.</param>
    public static IEnumerable<OptionLine> Read(IDictionary variables, string orchestrator, IEnumerable<string> reactors)
    {
        string[] names = [.. reactors];
        foreach (DictionaryEntry variable in variables)
        {
            string name = (string)variable.Key;
            if (name.Split(Separator) is [var root, var whose, .. { Length: > 0 } path]
                && OptionNames.IsSame(root, HoconFile.Root) && OptionNames.IsSame(whose, orchestrator))
            {
                yield return new OptionLine(
                    Translate(path, names), variable.Value as string, new OptionSource(name));
            }
        }
    }

    // Variables know neither small letters nor hyphens.
    private static ImmutableArray<string> Translate(string[] path, string[] reactors) => path switch
    {
        [var section, var reactor, var key] when OptionNames.IsSame(section, OptionTable.Reactors) =>
        [
            OptionTable.Reactors,
            Known(reactor, reactors),
            Known(key, OptionTable.OfReactor.Select(option => option.Key)),
        ],
        [var key] => [Known(key, OptionTable.OfOrchestrator.Select(option => option.Key))],
        _ => [.. path.Select(part => part.ToLowerInvariant())],
    };

    private static string Known(string typed, IEnumerable<string> known) =>
        OptionNames.Find(typed, known) ?? typed.ToLowerInvariant();
}
