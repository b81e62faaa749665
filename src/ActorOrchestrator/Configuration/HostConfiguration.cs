using System.Collections;
using ActorOrchestrator.Context.Options;
using Microsoft.Extensions.Configuration;

namespace ActorOrchestrator.Configuration;

/// <summary>Reads what a host is configured by: <c>appsettings.json</c>, the command line and others.</summary>
internal static class HostConfiguration
{
    /// <summary>The keys of all these places, those that outweigh others first.</summary>
    /// <param name="host">Null if there is none.</param>
    /// <param name="variables">Of the process. Hosts show them too; they are read elsewhere, and left out here.</param>
    public static IEnumerable<OptionNode> Read(IConfiguration? host, IDictionary variables)
    {
        var elsewhere = variables.Keys.Cast<string>()
            .Select(name => name.Replace("__", ConfigurationPath.KeyDelimiter, StringComparison.Ordinal))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        return from provider in ((host as IConfigurationRoot)?.Providers ?? []).Reverse()
               from node in Nodes(provider, above: null, elsewhere)
               select node;
    }

    private static IEnumerable<OptionNode> Nodes(
        IConfigurationProvider provider, string? above, HashSet<string> elsewhere)
    {
        foreach (string key in provider.GetChildKeys([], above).Distinct(StringComparer.OrdinalIgnoreCase))
        {
            string path = above is null ? key : ConfigurationPath.Combine(above, key);
            if (above is null && !OptionNames.IsSame(key, HoconFile.Root))
            {
                continue;
            }

            OptionNode[] below = [.. Nodes(provider, path, elsewhere)];
            if ((provider.TryGet(path, out string? value) && !elsewhere.Contains(path)) || below.Length > 0)
            {
                yield return new OptionNode(key, value, new OptionSource($"{NameOf(provider)}, {path}"), below);
            }
        }
    }

    // Providers of files say "JsonConfigurationProvider for 'appsettings.json' (Optional)"; others have no such name.
    private static string NameOf(IConfigurationProvider provider) =>
        provider.ToString()?.Split('\'') is [_, var file, _] ? file
        : OptionNames.AsKey(provider.GetType().Name).Replace('-', ' ');
}
