using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator.Configuration;

/// <summary>A key of a configuration that is a tree, with what stands below it. Pure.</summary>
/// <param name="Key">As it is spelt there.</param>
/// <param name="Text">Its value; null if it has none, as sections and lists.</param>
/// <param name="Source">Where it stands.</param>
/// <param name="Below">The keys of a section, or the items of a list.</param>
internal sealed record OptionNode(string Key, string? Text, OptionSource Source, IEnumerable<OptionNode> Below)
{
    /// <summary>The options of one orchestrator.</summary>
    /// <param name="top">The keys at the top of the configuration.</param>
    /// <param name="orchestrator">Its name.</param>
    /// <param name="reactors">The names of its reactors.</param>
    public static IEnumerable<OptionLine> Lines(
        IEnumerable<OptionNode> top, string orchestrator, IReadOnlyCollection<string> reactors) =>
        from root in top
        where OptionNames.IsSame(root.Key, HoconFile.Root)
        from section in root.Below
        from line in OptionNames.IsSame(section.Key, orchestrator)
            ? section.OfOrchestrator(reactors)
            : section.Misplaced(orchestrator)
        select line;

    private IEnumerable<OptionLine> OfOrchestrator(IReadOnlyCollection<string> reactors) =>
        from node in Below
        from line in OptionNames.IsSame(node.Key, OptionTable.Reactors)
            ? node.Below.SelectMany(reactor => reactor.OfReactor(reactors))
            : [node.Line([], OptionTable.OfOrchestrator)]
        select line;

    private IEnumerable<OptionLine> OfReactor(IReadOnlyCollection<string> reactors)
    {
        string? known = OptionNames.Find(Key, reactors);
        ImmutableArray<string> path = [OptionTable.Reactors, known ?? Key];
        return known is null
            ? [new OptionLine(path, null, Source)]
            : Below.Select(option => option.Line(path, OptionTable.OfReactor));
    }

    private OptionLine Line(ImmutableArray<string> above, ImmutableArray<Option> options)
    {
        string? known = OptionNames.Find(Key, options.Select(option => option.Key));
        return new OptionLine(above.Add(known ?? OptionNames.AsKey(Key)), Text, Source)
        {
            Misfit = Text is null && Below.Any() ? "is a section or a list. Use a single value." : null,
        };
    }

    // Other names belong to other orchestrators; the name of an option shows that the orchestrator was forgotten.
    private IEnumerable<OptionLine> Misplaced(string orchestrator) =>
        from option in OptionTable.OfOrchestrator
        where Text is not null && OptionNames.IsSame(option.Key, Key)
        select new OptionLine([option.Key], null, Source)
        {
            Misfit = $"belongs to no orchestrator. Move it below {orchestrator}.",
        };
}
