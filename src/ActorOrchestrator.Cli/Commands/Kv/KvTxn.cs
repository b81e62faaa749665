using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using static ActorOrchestrator.Etcd.Protocol.ResponseOp;

namespace ActorOrchestrator.Cli.Commands.Kv;

/// <summary><c>ao kv txn</c>.</summary>
internal sealed class KvTxn : Verb
{
    public KvTxn()
        : base(
            "txn",
            "Commits a transaction from standard input, in etcdctl txn format.",
            """printf 'version("/a") = "0"\n\nput /a 1\n\nget /a\n' | ao kv txn""")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        if (call.Shell.CanAsk)
        {
            call.Progress("Enter compares, success operations, then failure operations; an empty line ends each part.");
        }

        TxnRequest request = TxnText.Parse(await ReadAsync(call.Shell.In, stop));
        await using IEtcdClient etcd = call.Connect();
        if (call.Settings.DryRun)
        {
            // Only the compares: etcd says which list it would do.
            TxnResponse would = await etcd.Kv.TxnAsync(
                new TxnRequest { Compare = { request.Compare } }, cancellationToken: stop);
            int operations = (would.Succeeded ? request.Success : request.Failure).Count;
            return call.Print(Report.One(("succeeded", would.Succeeded), ("operations", operations)));
        }

        TxnResponse done = await etcd.Kv.TxnAsync(request, cancellationToken: stop);
        return call.Print(new Report(
            ["operation", .. KeyArguments.PairColumns],
            [.. (done.Succeeded ? request.Success : request.Failure).Zip(done.Responses, Rows).SelectMany(row => row)])
        {
            Message = done,
            Note = (done.Succeeded ? "The compares succeeded" : "A compare failed")
                + $"; revision {Values.ForPeople(done.Header.Revision, default)}.",
        });
    }

    /// <summary>Three parts, each ended by an empty line: a person need not end the input as well.</summary>
    private static async Task<List<string>> ReadAsync(Stream input, CancellationToken stop)
    {
        using var reader = new StreamReader(input);
        var lines = new List<string>();
        for (int parts = 0; parts < 3 && await reader.ReadLineAsync(CancellationToken.None).AsTask().WaitAsync(stop)
            is { } line;)
        {
            lines.Add(line);
            parts += string.IsNullOrWhiteSpace(line) ? 1 : 0;
        }

        return lines;
    }

    private static IEnumerable<Row> Rows(RequestOp asked, ResponseOp answer) => answer.ResponseCase switch
    {
        ResponseOneofCase.ResponsePut =>
        [
            new Row("put", Escapes.Of(asked.RequestPut.Key), Escapes.Of(asked.RequestPut.Value),
                answer.ResponsePut.Header.Revision, null, LeaseIds.Text(asked.RequestPut.Lease)),
        ],
        ResponseOneofCase.ResponseDeleteRange =>
        [
            new Row("del", Escapes.Of(asked.RequestDeleteRange.Key),
                $"{answer.ResponseDeleteRange.Deleted} deleted", null, null, null),
        ],
        _ => answer.ResponseRange.Kvs.Select(pair =>
            new Row(["get", .. KeyArguments.Pair(pair).Values])),
    };
}
