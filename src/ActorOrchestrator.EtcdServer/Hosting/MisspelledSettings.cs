using Microsoft.Extensions.Configuration;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Finds settings that were meant to choose the store, but that nothing reads. Ignoring one would give each
/// replica a private store. Pure.</summary>
/// <remarks>The configuration also has all settings of the application and all environment variables, so only a name
/// that is one letter away, or that differs in its separators, counts.</remarks>
internal static class MisspelledSettings
{
    /// <exception cref="ServerException">AO-SRV-7001.</exception>
    public static void ThrowIfAny(IConfiguration configuration)
    {
        string[] unset =
        [
            .. SectionBinder.OptionNames.Select(option => $"{StorePlan.Section}:{option}")
                .Prepend(EmbeddedAccess.ConnectionSettings[0])
                .Where(setting => !configuration.GetSection(setting).Exists()),
        ];
        foreach (string key in configuration.AsEnumerable().Select(setting => setting.Key))
        {
            if (Array.Find(unset, setting => IsMisspelling(key, setting)) is { } meant)
            {
                throw new ServerException(
                    "AO-SRV-7001",
                    $"{key} is not a setting. Did you mean {meant}? In an environment variable, write "
                    + $"{meant.Replace(":", "__", StringComparison.Ordinal)}.");
            }
        }
    }

    // A name with a number, such as etcd2, is that of a further store.
    private static bool IsMisspelling(string key, string setting) =>
        key is not [.., >= '0' and <= '9']
        && !key.Equals(setting, StringComparison.OrdinalIgnoreCase)
        && IsWithinOneEdit(Normalize(key), Normalize(setting));

    private static bool IsWithinOneEdit(ReadOnlySpan<char> typed, ReadOnlySpan<char> meant)
    {
        int common = typed.CommonPrefixLength(meant);
        typed = typed[common..];
        meant = meant[common..];
        while (!typed.IsEmpty && !meant.IsEmpty && typed[^1] == meant[^1])
        {
            typed = typed[..^1];
            meant = meant[..^1];
        }

        bool isSwap = typed is [var first, var second] && meant.SequenceEqual([second, first]);
        return isSwap || (typed.Length <= 1 && meant.Length <= 1);
    }

    private static string Normalize(string key) =>
        string.Concat(key.Where(char.IsLetterOrDigit).Select(char.ToUpperInvariant));
}
