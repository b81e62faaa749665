namespace ActorOrchestrator.MySql.Files;

/// <summary>A document cannot be read at all. Each product reports it under its own code.</summary>
/// <param name="place">Where.</param>
/// <param name="problem">The end of a sentence that begins with the document.</param>
/// <param name="fix">What to type: a sentence.</param>
internal sealed class YamlFormatException(TextPlace place, string problem, string fix)
    : FormatException($"The document {problem} {fix}")
{
    public TextPlace Place => place;

    public string Problem => problem;

    public string Fix => fix;
}
