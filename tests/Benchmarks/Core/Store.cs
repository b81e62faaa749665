using System.Globalization;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Benchmarks.Etcd;
using Google.Protobuf;

namespace Benchmarks.Core;

/// <summary>What the rows do with etcd beside the orchestrator.</summary>
internal static class Store
{
    private const int OpsMax = 128;
    private const int Ways = 8;

    /// <summary>Patience for large answers on a busy machine.</summary>
    public static CallOptions Slow => new() { Deadline = TimeSpan.FromSeconds(60) };

    /// <summary>A key of a row.</summary>
    public static ByteString Key(string prefix, int number) =>
        ByteString.CopyFromUtf8(prefix + number.ToString("0000000", CultureInfo.InvariantCulture));

    /// <summary>Writes so many keys.</summary>
    public static async Task FillAsync(IEtcdClient etcd, string prefix, int keys, int valueBytes, int seed)
    {
        int ops = Math.Min(OpsMax, (1 << 20) / Math.Max(1, valueBytes));
        byte[] value = new byte[valueBytes];
        new Random(seed).NextBytes(value);
        var shared = ByteString.CopyFrom(value);
        int next = -ops;
        await Task.WhenAll(Enumerable.Range(0, Ways).Select(async _ =>
        {
            while (Interlocked.Add(ref next, ops) is var first && first < keys)
            {
                var txn = new TxnRequest();
                for (int i = first; i < Math.Min(first + ops, keys); i++)
                {
                    txn.Success.Add(Op.Put(Key(prefix, i), shared));
                }

                await etcd.Kv.TxnAsync(txn, Slow).ConfigureAwait(false);
            }
        })).ConfigureAwait(false);
    }

    /// <summary>How often etcd has counted something, such as calls of a method.</summary>
    public static async Task<double> CountAsync(EtcdProcess etcd, string counter, string? label = null)
    {
        using var http = new HttpClient();
        return await CountAsync(http, etcd.Endpoint, counter, label).ConfigureAwait(false);
    }

    /// <inheritdoc cref="CountAsync(EtcdProcess, string, string?)"/>
    public static async Task<double> CountAsync(
        HttpClient http, EtcdEndpoint etcd, string counter, string? label = null)
    {
        string all = await http.GetStringAsync(new Uri($"{etcd}/metrics")).ConfigureAwait(false);
        return all.Split('\n')
            .Where(line => line.StartsWith(counter + (label is null ? " " : "{"), StringComparison.Ordinal)
                && (label is null || line.Contains($"\"{label}\"", StringComparison.Ordinal)))
            .Sum(line => double.Parse(line[(line.LastIndexOf(' ') + 1)..], CultureInfo.InvariantCulture));
    }
}
