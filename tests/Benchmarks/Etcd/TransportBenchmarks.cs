using ActorOrchestrator.DotnetEtcd;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace Benchmarks.Etcd;

/// <summary>What a put costs with both clients on both transports, against one etcd, in turn, 64 at a time.</summary>
internal static class TransportBenchmarks
{
    private const int Rounds = 5;

    public static async Task RunAsync()
    {
        using EtcdProcess etcd = await EtcdProcess.StartAsync();
        var options = new EtcdClientOptions { Endpoints = { etcd.Endpoint } };
        await using var own = new EtcdClient(options);
        await using var overGrpc = new EtcdClient(options, new GrpcTransport(options));
        using var peer = new dotnet_etcd.EtcdClient(
            $"{etcd.Endpoint}", configureChannelOptions: o => o.Credentials = Grpc.Core.ChannelCredentials.Insecure);
        await using var invoker = EtcdCallInvoker.Connect($"{etcd.Endpoint}");
        using var peerOnOurs = new dotnet_etcd.EtcdClient(invoker);
        var put = new PutRequest { Key = ByteString.CopyFromUtf8("k"), Value = ByteString.CopyFrom(new byte[100]) };
        var theirs = new Etcdserverpb.PutRequest { Key = put.Key, Value = put.Value };
        (string Name, Func<Task> Put, List<CallCost> Costs)[] sides =
        [
            ("EtcdClient", () => own.Kv.PutAsync(put).AsTask(), []),
            ("EtcdClient on GrpcTransport", () => overGrpc.Kv.PutAsync(put).AsTask(), []),
            ("dotnet-etcd", () => peer.PutAsync(theirs), []),
            ("dotnet-etcd on EtcdCallInvoker", () => peerOnOurs.PutAsync(theirs), []),
        ];

        // The first two rounds compile.
        for (int turn = 0; turn < (Rounds + 2) * sides.Length; turn++)
        {
            (_, Func<Task> call, List<CallCost> costs) = sides[turn % sides.Length];
            costs.Add(await CallCost.MeasureAsync(64, 20_000, call));
        }

        Console.WriteLine($"{"",-34}{"calls/s",10}{"p50 us",9}{"p99 us",9}{"B/call",9}{"CPU us",9}");
        Array.ForEach(sides, side => Console.WriteLine($"{side.Name,-34}{CallCost.Median(side.Costs[^Rounds..])}"));
    }
}
