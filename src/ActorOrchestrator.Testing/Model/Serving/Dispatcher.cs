using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.Testing.Model.Faults;
using ActorOrchestrator.Testing.Model.Watching;
using ActorOrchestrator.Testing.Model.Writes;
using Google.Protobuf;
using static ActorOrchestrator.Etcd.Protocol.HealthCheckResponse.Types;

namespace ActorOrchestrator.Testing.Model.Serving;

/// <summary>Hands calls to the services of their member, between their faults, and turns refusals into statuses.
/// </summary>
internal sealed class Dispatcher(ModelKernel kernel)
{
    private bool OmitsLeases => EtcdVersion.IsAtLeast(kernel.Options.Version, 3, 7);

    /// <summary>A call has come in; its first message follows.</summary>
    public void Open(ModelCall call)
    {
        if (call.Method == EtcdMethods.Watch)
        {
            var watches = new WatchStream(kernel, call);
            call.Serve(watches);
            Stream(call, watches.Member);
        }
        else if (call.Method == EtcdMethods.LeaseKeepAlive)
        {
            var keepAlives = new KeepAliveStream(kernel, call);
            call.Serve(keepAlives);
            Stream(call, keepAlives.Member);
        }
    }

    /// <summary>A message has come in.</summary>
    public void Request(ModelCall call, IRequestStream? stream, IMessage request)
    {
        if (stream is null)
        {
            _ = GuardAsync(call, AnswerAsync(call, request));
        }
        else
        {
            stream.OnRequest(request);
        }
    }

    /// <summary>Waits for the work of a call, and ends the call if it is refused.</summary>
    public async Task GuardAsync(ModelCall call, Task work)
    {
        try
        {
            await work.ConfigureAwait(false);
        }
        catch (RefusedException refusal)
        {
            call.End(refusal.Error.Status, refusal.Error.Text);
        }
        catch (OperationCanceledException) when (call.Gone.IsCancellationRequested)
        {
            // The client has gone, and has had the end of the call.
        }
        catch (Exception fault)
        {
            kernel.Pump.Fail(fault);
        }
    }

    private ServerCall CallOf(ModelCall call) => new()
    {
        Token = call.Token,
        RequiresLeader = call.RequiresLeader,
        Cancelled = call.Gone,

        // etcd answers every client with the statuses of its own release.
        ClientApiVersion = kernel.Options.Version,
    };

    private void Respond(ModelCall call, IMessage request, Reply reply) => call.Respond(
        request is RangeRequest or TxnRequest && OmitsLeases
            ? new Reply(KeysOnly.WithoutLeases(request, reply.ToMessage(call.Method.ResponseReader)))
            : reply);

    private void Stream(ModelCall call, MemberStream stream)
    {
        call.OnRoom = stream.Resume;
        _ = GuardAsync(call, StreamAsync(call, stream));
    }

    private async Task StreamAsync(ModelCall call, MemberStream stream)
    {
        await kernel.Pump.RunAsync(async () =>
        {
            await call.Process.Services.StreamAsync(call.Method, stream, CallOf(call)).ConfigureAwait(false);
            return true;
        }).ConfigureAwait(false);
        call.End();
    }

    private async Task AnswerAsync(ModelCall call, IMessage request)
    {
        var faults = new CallFaults(kernel, call, kernel.Faults.OnCall(call, request));
        if (!await faults.BeforeAsync().ConfigureAwait(false))
        {
            return;
        }

        Reply? reply = null;
        EtcdError? refusal = null;
        try
        {
            reply = await ServeAsync(call, request).ConfigureAwait(false);
        }
        catch (RefusedException refused)
        {
            refusal = refused.Error;
        }

        kernel.Overtakes.Passed();
        if (faults.Any
            && !await faults.AfterAsync(reply?.ToMessage(call.Method.ResponseReader)).ConfigureAwait(false))
        {
            return;
        }

        if (refusal is not null)
        {
            call.End(refusal.Status, refusal.Text);
        }
        else if (reply is { } response)
        {
            Respond(call, request, response);
            call.End();
        }
    }

    /// <returns>The one response; null if the call goes on as a stream.</returns>
    private async Task<Reply?> ServeAsync(ModelCall call, IMessage request)
    {
        if (request is HealthCheckRequest)
        {
            return Health(call);
        }

        if (call.IsStream)
        {
            var stream = new MemberStream(
                kernel.Pump, call, reply => Respond(call, request, reply), () => call.IsBlocked);
            stream.Push(request);
            stream.Push(null);
            Stream(call, stream);
            return null;
        }

        kernel.Cluster.Pulse.AfterRequest();
        return await kernel.Pump.RunAsync(async () =>
        {
            using Authors.Entry author = kernel.Authors.Add(call.Face, request, $"{call.Client} {call.Method.Name}");
            return await call.Process.Services.CallAsync(call.Method, request, CallOf(call)).ConfigureAwait(false);
        }).ConfigureAwait(false);
    }

    // gRPC's own service is not part of the engine. Its stream stays open and reports no changes.
    private static Reply? Health(ModelCall call)
    {
        var reply = new Reply(new HealthCheckResponse
        {
            Status = call.Face.KnowsLeader ? ServingStatus.Serving : ServingStatus.NotServing,
        });
        if (!call.IsStream)
        {
            return reply;
        }

        call.Respond(reply);
        return null;
    }
}
