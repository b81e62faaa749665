namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>Words that are no texts in YAML's core schema.</summary>
internal static class YamlWords
{
    public static bool IsNull(string? word) => word is null or "" or "~" or "null" or "Null" or "NULL";

    /// <returns>Null for any other word.</returns>
    public static bool? Flag(string? word) => word switch
    {
        "true" or "True" or "TRUE" => true,
        "false" or "False" or "FALSE" => false,
        _ => null,
    };

    /// <summary>Also the words of YAML 1.1, for fields that can only be flags.</summary>
    public static bool? LooseFlag(string word) => word.ToLowerInvariant() switch
    {
        "true" or "yes" or "y" or "on" => true,
        "false" or "no" or "n" or "off" => false,
        _ => null,
    };
}
