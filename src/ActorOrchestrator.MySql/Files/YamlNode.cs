namespace ActorOrchestrator.MySql.Files;

/// <summary>A place in a document, from 1; 0 for none.</summary>
internal readonly record struct TextPlace(int Line, int Column);

/// <summary>A value of a document, with aliases and merge keys resolved.</summary>
internal abstract record YamlNode(TextPlace Place);

/// <summary>A single value.</summary>
/// <param name="Place">Where it begins.</param>
/// <param name="Text">Without quotes.</param>
/// <param name="IsPlain">Whether it has no quotes, so that words such as <c>null</c> have their meaning.</param>
internal sealed record YamlScalar(TextPlace Place, string Text, bool IsPlain) : YamlNode(Place)
{
    /// <summary>Whether YAML reads no value although something stands behind the colon that could be a password:
    /// <c>#Winter</c>, <c>~</c>, <c>|</c> or <c>&gt;</c>.</summary>
    public bool MayHideText { get; init; }
}

internal sealed record YamlList(TextPlace Place, ImmutableArray<YamlNode> Items) : YamlNode(Place);

/// <summary>Fields with unique names: its own, then those that it takes from others by <c>&lt;&lt;</c>.</summary>
internal sealed record YamlMapping(TextPlace Place, ImmutableArray<YamlField> Fields) : YamlNode(Place);

internal sealed record YamlField(TextPlace Place, string Name, YamlNode Value);
