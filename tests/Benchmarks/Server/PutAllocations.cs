using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Hosting;
using ActorOrchestrator.EtcdServer.Mvcc;
using Benchmarks.Core;

namespace Benchmarks.Server;

/// <summary>What a put allocates on its way through the server, besides its key and value.</summary>
/// <remarks>Each stage contains those before it. The figures do not depend on what else the machine does.</remarks>
internal static class PutAllocations
{
    // As many writes share a publication as a group commit of many clients has.
    private const int Batch = 100;

    /// <summary>Prints a line for each stage.</summary>
    /// <param name="puts">All of one size, of different keys in a mixed order.</param>
    public static async Task RunAsync(PutRequest[] puts)
    {
        var few = new PutRequest[puts.Length];
        for (int i = 0; i < few.Length; i++)
        {
            few[i] = puts[i % Batch];
        }

        // All over the store, nearly each put copies a leaf of the tree and the branch above it.
        await PrintAsync("store, keys written often", few, StoreOf(few), limit: 200).ConfigureAwait(false);
        await PrintAsync("store, keys all over it", puts, StoreOf(puts)).ConfigureAwait(false);

        DirectoryInfo data = Directory.CreateTempSubdirectory("bench-puts-");
        ServerParts parts = await ServerParts.OfAsync(new() { DataDir = data.FullName, Durability = Durability.None })
            .ConfigureAwait(false);
        await PrintAsync("log and store", few, () => TogetherAsync(
            parts.Core, few, put => parts.Core.ProposeAsync(new() { Put = put }, AuthCaller.Nobody)))
            .ConfigureAwait(false);
        await PrintAsync("service, log and store", few, () => TogetherAsync(
            parts.Core, few, put => parts.Services.CallAsync(EtcdMethods.Put, put, ServerCall.Internal)))
            .ConfigureAwait(false);
        await parts.Core.StopAsync().ConfigureAwait(false);
        data.Delete(recursive: true);
    }

    private static async Task PrintAsync(
        string stages, PutRequest[] puts, Func<Task> work, double? limit = null)
    {
        double[] bytes = await Rounds.MediansAsync(5, async () =>
        {
            long before = GC.GetTotalAllocatedBytes(precise: true);
            await work().ConfigureAwait(false);
            return [(GC.GetTotalAllocatedBytes(precise: true) - before) / (double)puts.Length];
        }).ConfigureAwait(false);
        int payload = puts[0].Key.Length + puts[0].Value.Length;
        var figure = new Figure($"allocated by a put: {stages}", bytes[0] - payload, "B");
        Console.WriteLine(limit is { } most ? figure.AtMost(most) : figure);
    }

    private static Func<Task> StoreOf(PutRequest[] puts)
    {
        var store = new MvccStore(new NoLeases());
        return () =>
        {
            StoreBenchmarks.Write(store, puts, Batch);
            return Task.CompletedTask;
        };
    }

    /// <summary>Puts in groups, each of which becomes one batch of the log.</summary>
    private static async Task TogetherAsync<T>(MemberCore core, PutRequest[] puts, Func<PutRequest, ValueTask<T>> put)
    {
        List<ValueTask<T>> answers = [];
        for (int from = 0; from < puts.Length; from += Batch)
        {
            // While the section is held, whoever comes waits for the next batch.
            await core.InSectionAsync(() =>
            {
                for (int i = 0; i < Batch; i++)
                {
                    Wait(put(puts[from + i]));
                }

                return true;
            }).ConfigureAwait(false);
            foreach (ValueTask<T> answer in answers)
            {
                await answer.ConfigureAwait(false);
            }

            answers.Clear();
        }

        void Wait(ValueTask<T> answer) => answers.Add(answer);
    }
}
