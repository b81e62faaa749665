using System.Globalization;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Whose a data folder is.</summary>
/// <param name="ClusterId">The cluster's.</param>
/// <param name="MemberId">The member's in it.</param>
internal readonly record struct MemberIdentity(ulong ClusterId, ulong MemberId)
{
    /// <inheritdoc/>
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"member {MemberId:x} of cluster {ClusterId:x}");
}
