using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime.ErrorCodes;

namespace ActorOrchestrator;

/// <summary>What the core says when something is wrong. Printed to <c>docs/errors.md</c>.</summary>
internal static class Errors
{
    /// <summary>The lines of the catalogue.</summary>
    public static ImmutableArray<AoError> All { get; } =
    [
        .. CommandCatalogue.Lines, .. JobCatalogue.Lines, .. MemberCatalogue.Lines, .. TreeCatalogue.Lines,
        .. TxnCatalogue.Lines,
    ];
}
