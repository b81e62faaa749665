using System.Buffers;
using System.Collections.Frozen;
using Grpc.Core;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>etcd's methods and headers in the types of gRPC for .NET. Messages stay bytes.</summary>
internal static class GrpcMethods
{
    private static readonly Marshaller<Outgoing> Requests =
        new((request, context) => request.WriteTo(context), _ => throw new NotSupportedException());

    private static readonly Marshaller<byte[]> Responses = new(
        (_, _) => throw new NotSupportedException(), (DeserializationContext context) => context.PayloadAsNewBuffer());

    private static readonly FrozenDictionary<EtcdMethod, Method<Outgoing, byte[]>> Known =
        EtcdMethods.All.ToFrozenDictionary(method => method, Describe);

    public static Method<Outgoing, byte[]> Of(EtcdMethod method) => Known.GetValueOrDefault(method) ?? Describe(method);

    public static Grpc.Core.CallOptions OptionsOf(in CallHead head, CancellationToken stop)
    {
        var headers = new Metadata { { GrpcHeaders.ClientApiVersion, GrpcHeaders.ClientApiVersionValue } };
        if (head.RequireLeader)
        {
            headers.Add(GrpcHeaders.RequireLeader, GrpcHeaders.RequireLeaderTrue);
        }

        if (head.Token is { } token)
        {
            headers.Add(GrpcHeaders.Token, token);
            headers.Add(GrpcHeaders.Authorization, token);
        }

        DateTime? deadline = head.Timeout == Timeout.InfiniteTimeSpan
            ? null
            : EtcdDefaults.Clock.GetUtcNow().UtcDateTime + head.Timeout + Limits.DeadlineGrace;
        return new Grpc.Core.CallOptions(headers, deadline, stop);
    }

    private static Method<Outgoing, byte[]> Describe(EtcdMethod method) => new(
        method.RequestStreams ? MethodType.DuplexStreaming
            : method.ResponseStreams ? MethodType.ServerStreaming : MethodType.Unary,
        method.Service,
        method.Name,
        Requests,
        Responses);
}

/// <summary>A request that tells its call when it is about to leave.</summary>
internal sealed class Outgoing(GrpcCall call, byte[] bytes)
{
    public void WriteTo(SerializationContext context)
    {
        call.OnWriting();
        context.SetPayloadLength(bytes.Length);
        context.GetBufferWriter().Write(bytes);
        context.Complete();
    }
}
