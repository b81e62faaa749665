using System.Globalization;

namespace ActorOrchestrator.Deciding.Campaign;

/// <summary>What the version of the stored keys means for this program. Pure.</summary>
internal static class SchemaPlan
{
    /// <param name="stored">0 if none is stored.</param>
    /// <param name="own">Of this program.</param>
    /// <param name="mayMigrate">Whether this process leads, or nobody ever does.</param>
    public static SchemaStep Decide(long stored, long own, bool mayMigrate) =>
        stored == own ? SchemaStep.Go
        : stored > own ? SchemaStep.Refuse
        : mayMigrate ? SchemaStep.Migrate
        : SchemaStep.Wait;

    /// <summary>How the progress of a migration is stored.</summary>
    public static string Progress(long from, long to, int step) =>
        string.Create(CultureInfo.InvariantCulture, $"{from}>{to}#{step}");

    /// <summary>The step that is next, given the stored progress.</summary>
    public static int NextStep(string progress, long from, long to)
    {
        string begin = string.Create(CultureInfo.InvariantCulture, $"{from}>{to}#");
        return progress.StartsWith(begin, StringComparison.Ordinal)
            && int.TryParse(progress.AsSpan(begin.Length), CultureInfo.InvariantCulture, out int done)
                ? done + 1
                : 0;
    }
}

/// <summary>What is to be done.</summary>
internal enum SchemaStep
{
    /// <summary>The keys are as this program understands them.</summary>
    Go,

    /// <summary>Somebody else migrates them.</summary>
    Wait,

    /// <summary>This process migrates them.</summary>
    Migrate,

    /// <summary>They are of a newer program: this one must not touch them.</summary>
    Refuse,
}
