using System.Globalization;
using System.Threading.Channels;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace Benchmarks.Jobs.Durable;

/// <summary>The least that durable commands need of etcd, without actors, limits, order across restarts or retries.
/// </summary>
/// <remarks>One transaction stores a command unless its id is known, a watch delivers it, and a fenced transaction
/// stores the balance and deletes the command. Transactions that wait for a request in flight share the next one.
/// </remarks>
internal sealed class BareAccounts
{
    private const string Owner = "owner";
    private const string Inbox = "inbox/";
    private const string Balances = "balance/";
    private const int RequestsInFlight = 2;
    private const int MaxGroup = 100;

    private readonly IEtcdClient _etcd;
    private readonly long _token;
    private readonly SemaphoreSlim _applied = new(0);
    private readonly Channel<Part> _waiting = Channel.CreateUnbounded<Part>();
    private readonly Channel<string>[] _inboxes =
        [.. Enumerable.Range(0, CommandLoad.Accounts).Select(_ => Channel.CreateUnbounded<string>())];

    private BareAccounts(IEtcdClient etcd, long token) => (_etcd, _token) = (etcd, token);

    public static async Task<CommandSpeed> MeasureAsync(IEtcdClient etcd)
    {
        var accounts = new BareAccounts(etcd, (await etcd.Kv.PutAsync(Owner, "")).Header.Revision);
        var load = new CommandLoad(accounts.SendAsync, accounts._applied);
        using var end = new CancellationTokenSource();
        Task[] loops =
        [
            accounts.WatchAsync(end.Token),
            .. Enumerable.Range(0, RequestsInFlight).Select(_ => accounts.CommitGroupsAsync(end.Token)),
            .. Enumerable.Range(0, CommandLoad.Accounts).Select(account => accounts.ApplyAsync(account, end.Token)),
        ];
        try
        {
            // A loop ends only if it fails.
            Task<CommandSpeed> speed = load.MeasureAsync();
            await await Task.WhenAny([speed, .. loops]);
            load.CheckTotal(await accounts.TotalAsync());
            return await speed;
        }
        finally
        {
            await end.CancelAsync();
        }
    }

    private Task SendAsync(int number, int account) => CommitAsync(new TxnRequest
    {
        Compare = { Guard.IsAbsent($"seen/{number}") },
        Success = { Op.Put($"{Inbox}{account}/{number}", """{"amount":1}"""), Op.Put($"seen/{number}", "") },
    });

    private async Task WatchAsync(CancellationToken end)
    {
        await using IEtcdWatcher watcher =
            _etcd.Watch.Open(new WatchSpec(KeyRange.Prefix(Inbox)) { StartRevision = _token, NoDelete = true });
        await foreach (WatchBatch batch in watcher.ReadAllAsync(end))
        {
            foreach (Event put in batch.Events)
            {
                string key = put.Kv.Key.ToStringUtf8();
                int account = int.Parse(key.AsSpan(Inbox.Length..key.LastIndexOf('/')), CultureInfo.InvariantCulture);
                _inboxes[account].Writer.TryWrite(key);
            }
        }
    }

    private async Task ApplyAsync(int account, CancellationToken end)
    {
        long balance = 0;
        await foreach (string command in _inboxes[account].Reader.ReadAllAsync(end))
        {
            await CommitAsync(new TxnRequest
            {
                Compare = { Guard.CreateRevision(Owner).EqualTo(_token) },
                Success = { Op.Put($"{Balances}{account}", $"{++balance}"), Op.Delete(command) },
            });
            _applied.Release();
        }
    }

    private Task CommitAsync(TxnRequest request)
    {
        var part = new Part(request, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        _waiting.Writer.TryWrite(part);
        return part.Committed.Task;
    }

    private async Task CommitGroupsAsync(CancellationToken end)
    {
        await foreach (Part first in _waiting.Reader.ReadAllAsync(end))
        {
            List<Part> group = [first];
            while (group.Count < MaxGroup && _waiting.Reader.TryRead(out Part? next))
            {
                group.Add(next);
            }

            var request = new TxnRequest { Success = { group.Select(part => Op.Txn(part.Request)) } };
            await _etcd.Kv.TxnAsync(request, default, end);
            group.ForEach(part => part.Committed.SetResult());
        }
    }

    private async Task<long> TotalAsync()
    {
        TxnResponse read = await Txn.Of(Op.Get(KeyRange.Prefix(Balances))).CommitAsync(_etcd.Kv);
        return read.Responses[0].ResponseRange.Kvs
            .Sum(balance => long.Parse(balance.Value.Span, CultureInfo.InvariantCulture));
    }

    private sealed record Part(TxnRequest Request, TaskCompletionSource Committed);
}
