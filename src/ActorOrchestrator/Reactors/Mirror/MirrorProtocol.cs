using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Mirror;

/// <summary>What a mirror tells its reader.</summary>
internal static class MirrorProtocol
{
    /// <summary>Keys have changed.</summary>
    /// <param name="Changes">In their order.</param>
    /// <param name="IsListed">Whether all keys were read for it, so that changes may have been missed.</param>
    public sealed record Mirrored(ImmutableArray<KeyChange> Changes, bool IsListed) : IInnerMessage
    {
        /// <summary>Of the list; 0 for changes from the watch.</summary>
        public long Revision { get; init; }
    }

    /// <summary>The mirror cannot read, and goes on trying; null when it reads again.</summary>
    public sealed record Troubled(StoreFailure? Why) : IInnerMessage;

    /// <summary>Nothing more comes.</summary>
    public sealed record Closed : IInnerMessage;
}
