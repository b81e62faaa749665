namespace ActorOrchestrator.Etcd;

/// <summary>What a client knows of its endpoints and the store.</summary>
/// <param name="Current">The endpoint that calls go to; null before the first call.</param>
/// <param name="Endpoints">The status of every endpoint.</param>
/// <param name="ClusterId">The cluster id in the last response; 0 before the first one.</param>
/// <param name="MemberId">The member id in the last response; 0 before the first one.</param>
/// <param name="Revision">The highest store revision in an answer of this cluster.</param>
/// <param name="CallsInFlight">Calls that have no answer yet.</param>
/// <param name="StoreChanged">
/// Evidence that the store was replaced: a different cluster id, or a linearizable response with a lower revision. Null
/// if there is none.
/// </param>
public sealed record EtcdClientStatus(
    EtcdEndpoint? Current,
    ImmutableArray<EndpointStatus> Endpoints,
    ulong ClusterId,
    ulong MemberId,
    long Revision,
    int CallsInFlight,
    string? StoreChanged);

/// <summary>The observed health of an endpoint.</summary>
/// <param name="Endpoint">The endpoint.</param>
/// <param name="Failures">Failures in a row; 0 if the last call was answered.</param>
/// <param name="CoolsDownFor">How much longer the client avoids it; zero if it is available.</param>
/// <param name="LastFailure">The text of the last failure; null if the last call was answered.</param>
public sealed record EndpointStatus(EtcdEndpoint Endpoint, int Failures, TimeSpan CoolsDownFor, string? LastFailure);
