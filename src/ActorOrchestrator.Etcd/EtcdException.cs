namespace ActorOrchestrator.Etcd;

/// <summary>A call to etcd failed. The only exception of the client besides a cancellation by the caller.</summary>
public class EtcdException : Exception
{
    /// <summary>Creates the exception.</summary>
    /// <param name="code">Such as <c>AO-ETC-0510</c>.</param>
    /// <param name="status">The gRPC status code.</param>
    /// <param name="text">etcd's own text, or what happened.</param>
    /// <param name="errorClass">The class of the error, which tells how to handle it.</param>
    /// <param name="sent">Whether the request was sent, as far as is known.</param>
    /// <param name="message">A human-readable message.</param>
    /// <param name="inner">The underlying network failure, if any.</param>
    public EtcdException(
        string code,
        GrpcStatusCode status,
        string text,
        ErrorClass errorClass,
        SendState sent,
        string message,
        Exception? inner = null)
        : base(message, inner)
    {
        Code = code;
        Status = status;
        Text = text;
        Class = errorClass;
        Sent = sent;
    }

    /// <summary>Such as <c>AO-ETC-0510</c>; the catalogue is <c>docs/errors.md</c>.</summary>
    public string Code { get; }

    /// <summary>The gRPC status code.</summary>
    public GrpcStatusCode Status { get; }

    /// <summary>etcd's own text, or what happened.</summary>
    public string Text { get; }

    /// <summary>The class of the error, which tells how to handle it.</summary>
    public ErrorClass Class { get; }

    /// <summary>Whether the request was sent, as far as is known.</summary>
    public SendState Sent { get; }

    /// <summary>The method that was called, such as <c>Put</c>; empty if none was.</summary>
    public string Method { get; init; } = "";

    /// <summary>The endpoint that was asked last; null if none was.</summary>
    public EtcdEndpoint? Endpoint { get; init; }

    /// <summary>For a compacted revision (AO-ETC-0520) of a watch: the oldest revision that is left. Else 0.</summary>
    public long CompactRevision { get; init; }

    /// <summary>The failure of a request that has waited for this one.</summary>
    internal EtcdException AsNotSent() => new(
        Code, Status, Text, Class is ErrorClass.Ambiguous ? ErrorClass.Transient : Class, SendState.NotSent,
        $"{Code}  It was not sent, because an earlier request to etcd has failed: {Text}.", this);
}
