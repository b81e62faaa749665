namespace ActorOrchestrator.Reactors.Commands;

/// <summary>Finds the reactor that has keys, where none is named. Pure.</summary>
internal static class ReactorChoice
{
    /// <returns>The one with the longest prefix that has all the keys; of equals one that runs in the leader, then the
    /// first. Null if none has.</returns>
    public static ReactorRegistration? Of(IEnumerable<ReactorRegistration> reactors, ImmutableArray<PatchGroup> groups)
    {
        EtcdKey[] keys = groups.IsDefault
            ? []
            : [.. groups.Where(group => group is not null).SelectMany(group => group.Steps).Select(step => step.Key)];
        return keys is []
            ? null
            : reactors
                .Where(reactor => keys.All(reactor.Prefix.Contains))
                .OrderByDescending(reactor => reactor.Prefix.Text.Length)
                .ThenBy(reactor => reactor.Scope is not ReactorScope.Owner)
                .FirstOrDefault();
    }
}
