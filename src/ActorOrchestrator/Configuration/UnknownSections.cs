using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Configuration;

/// <summary>Finds the sections of a host's configuration that name no orchestrator of that host. Nothing would read
/// their settings. Pure.</summary>
internal static class UnknownSections
{
    /// <param name="host">Null if there is none.</param>
    /// <param name="orchestrators">The names of all that the host has.</param>
    /// <exception cref="OptionsValidationException">AO-CFG-0002, with each such section.</exception>
    public static void ThrowIfAny(IConfiguration? host, IReadOnlyCollection<string> orchestrators)
    {
        string known = string.Join(", ", orchestrators);
        string[] faults =
        [
            .. from root in host?.GetChildren() ?? []
               where OptionNames.IsSame(root.Key, HoconFile.Root)
               from section in root.GetChildren()
               where section.GetChildren().Any() && OptionNames.Find(section.Key, orchestrators) is null
               select $"AO-CFG-0002  The configuration has the section {section.Path}, but this host has no "
                   + $"orchestrator \"{section.Key}\". It has: {known}. Correct the name, or remove the section.",
        ];
        if (faults.Length > 0)
        {
            throw new OptionsValidationException(Options.DefaultName, typeof(OrchestratorOptions), faults);
        }
    }
}
