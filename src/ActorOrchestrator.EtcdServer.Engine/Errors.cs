using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer;

/// <summary>What the server says when something is wrong with it, its folder or its options. What it answers to clients
/// is etcd's.</summary>
internal static class Errors
{
    /// <summary>The lines of the catalogue.</summary>
    public static ImmutableArray<AoError> All { get; } =
        [.. StorageCatalogue.Lines, .. BoltCatalogue.Lines, .. ServerCatalogue.Lines, .. HttpCatalogue.Lines];
}
