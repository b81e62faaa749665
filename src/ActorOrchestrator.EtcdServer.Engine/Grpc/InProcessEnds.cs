namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>What clients in the process are told at the end of a call.</summary>
internal static class InProcessEnds
{
    /// <summary>The client was closed.</summary>
    public static CallEnd Closed { get; } =
        new(GrpcStatusCode.Unavailable, "the client is closed", SendState.MaybeSent, CallFailure.Lost);

    /// <summary>The server answered.</summary>
    public static CallEnd Of(in CallOutcome outcome) => new(outcome.Status, outcome.Text ?? "", SendState.Answered);
}
