using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>What a client is told when its call fails.</summary>
/// <param name="Status">The status of gRPC.</param>
/// <param name="Text">What goes with it.</param>
/// <param name="IsExpected">Whether the server works as it should: nothing has to be logged.</param>
internal readonly record struct CallOutcome(GrpcStatusCode Status, string Text, bool IsExpected = true)
{
    /// <summary>The server stops, or has stopped.</summary>
    public static CallOutcome Stopped { get; } = Of(EtcdErrorTexts.ServerStopped);

    /// <summary>Finds what an exception means to the client.</summary>
    /// <param name="failure">What reading the request, or the service, threw.</param>
    /// <param name="over">Why the call was over, if it was.</param>
    /// <returns>Of an exception without a meaning: its message, and never its stack.</returns>
    public static CallOutcome Of(Exception failure, CallOver over) => failure switch
    {
        // At Cancelled, etcd's Go client gives a watch up for good, instead of going on at another member.
        RefusedException { Error.Status: GrpcStatusCode.Cancelled } when over is CallOver.ServerStops => Stopped,
        RefusedException refused => Of(refused.Error),
        GrpcFrameException frame => new(frame.Status, frame.Text),
        InvalidProtocolBufferException broken => new(
            GrpcStatusCode.Internal, $"grpc: error unmarshalling request: {broken.Message}"),
        OperationCanceledException => over switch
        {
            CallOver.DeadlinePassed => Of(EtcdErrorTexts.DeadlineExceeded),
            CallOver.ServerStops => Stopped,
            _ => Of(EtcdErrorTexts.RequestCanceled),
        },

        // The connection was cut in the middle of a request.
        IOException => Of(EtcdErrorTexts.RequestCanceled),
        _ => new(GrpcStatusCode.Unknown, failure.Message, IsExpected: false),
    };

    private static CallOutcome Of(EtcdError error) => new(error.Status, error.Text);
}
