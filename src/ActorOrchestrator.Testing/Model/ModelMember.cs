using ActorOrchestrator.Testing.Model.Members;

namespace ActorOrchestrator.Testing.Model;

/// <summary>A point-in-time view of a member of a <see cref="ModelEtcd"/>.</summary>
/// <param name="Name">
/// The name that tests and faults use, such as <c>model-1</c>; also the host of its endpoint.
/// </param>
/// <param name="Id">The member id in response headers.</param>
/// <param name="Endpoint">Where it answers.</param>
/// <param name="IsLearner">Whether it follows without a vote.</param>
/// <param name="IsRunning">Whether it was started and neither stopped nor paused.</param>
/// <param name="KnowsLeader">Whether it believes that there is a leader.</param>
/// <param name="Revision">The revision that it has reached.</param>
public sealed record ModelMember(
    string Name, ulong Id, EtcdEndpoint Endpoint, bool IsLearner, bool IsRunning, bool KnowsLeader, long Revision)
{
    internal static ModelMember Of(Face face) => new(
        face.Endpoint.Host, face.Id, face.Endpoint, face.IsLearner, face.Runs, face.KnowsLeader, face.Revision);
}
