using System.CommandLine;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.Cli.Output;
using Google.Protobuf;
using static ActorOrchestrator.Etcd.Protocol.RangeRequest.Types;

namespace ActorOrchestrator.Cli.Commands.Kv;

/// <summary><c>ao kv get</c>.</summary>
internal sealed class KvGet : Verb, IOperation
{
    private static readonly ByteString LineEnd = ByteString.CopyFromUtf8("\n");

    private readonly KeyArguments _keys;
    private readonly Option<long> _revision = Number("--rev", "Reads the keys as of this revision.");
    private readonly Option<long> _limit = Number("--limit", "Maximum number of keys.");
    private readonly Option<string> _order = Value<string>("--order", "Sort order: ASCEND or DESCEND.", "ORDER");
    private readonly Option<string> _sortBy =
        Value<string>("--sort-by", "Sort field: CREATE, KEY, MODIFY, VALUE or VERSION.", "FIELD");
    private readonly Option<string> _consistency =
        Value<string>("--consistency", "l for linearizable (via the leader), s for serializable (local).", "l|s");
    private readonly Option<bool> _keysOnly = Flag("--keys-only", "Omits the values.");
    private readonly Option<bool> _countOnly = Flag("--count-only", "Only counts the keys.");
    private readonly Option<bool> _valueOnly = Flag("--print-value-only", "Prints only the raw values.");

    public KvGet()
        : base("get", "Reads keys.", "ao kv get / --prefix")
    {
        _keys = new KeyArguments(this);
        Array.ForEach<Option>(
            [_revision, _limit, _order, _sortBy, _consistency, _keysOnly, _countOnly, _valueOnly], Add);
    }

    /// <inheritdoc/>
    public RequestOp ToOperation(ParseResult arguments) => new() { RequestRange = Request(arguments) };

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        RangeRequest request = Request(call.Arguments);
        await using IEtcdClient etcd = call.Connect();
        RangeResponse found = await etcd.Kv.RangeAsync(request, cancellationToken: stop);
        if (call.Arguments.GetValue(_valueOnly) && call.Settings.Output is OutputFormat.Table or OutputFormat.Plain)
        {
            call.Shell.WriteBytes(found.Kvs.SelectMany(pair => new[] { pair.Value, LineEnd }));
            return ExitCodes.Done;
        }

        if (request.KeysOnly && found.Kvs.Count > 0 && found.Kvs.All(pair => pair.Lease == 0))
        {
            await AddLeasesAsync(etcd.Kv, request, found, stop);
        }

        Report report = request.CountOnly
            ? Report.One(("count", found.Count), ("revision", found.Header.Revision))
            : Pairs(found, request.KeysOnly) with { Note = Note(found, _keys.Read(call.Arguments)) };
        return call.Print(report with { Message = found });
    }

    // etcd 3.7 omits the leases of keys without values, unless it sorts them by value. So they are read again like
    // that, if there is a lease between the first and the last.
    private static async Task AddLeasesAsync(
        IEtcdKv kv, RangeRequest request, RangeResponse found, CancellationToken stop)
    {
        ByteString[] keys = [.. found.Kvs.Select(pair => pair.Key)
            .Order(Comparer<ByteString>.Create((one, other) => one.Span.SequenceCompareTo(other.Span)))];
        var again = new RangeRequest
        {
            Key = keys[0],
            RangeEnd = ByteString.CopyFrom([.. keys[^1], 0]),
            Revision = request.Revision > 0 ? request.Revision : found.Header.Revision,
            Serializable = request.Serializable,
            KeysOnly = true,
            SortTarget = SortTarget.Value,
        };

        // A compare knows only the present.
        TxnBuilder read = request.Revision > 0
            ? Txn.Of(Op.Get(again))
            : Txn.When(Guard.Lease(KeyRange.Between(again.Key, again.RangeEnd)).EqualTo(0)).Else(Op.Get(again));
        TxnResponse answer = await read.CommitAsync(kv, new CallOptions { Repeat = RepeatRule.Idempotent }, stop);
        var leases = answer.Responses.SelectMany(one => one.ResponseRange.Kvs)
            .ToDictionary(pair => pair.Key, pair => pair.Lease);
        foreach (KeyValue pair in found.Kvs)
        {
            pair.Lease = leases.GetValueOrDefault(pair.Key);
        }
    }

    /// <summary>Found pairs.</summary>
    private static Report Pairs(RangeResponse found, bool keysOnly)
    {
        Report report = KeyArguments.Pairs(found.Kvs);
        return keysOnly
            ? report with
            {
                Columns = report.Columns.RemoveAt(1),
                Rows = new LazyRows<Row>(report.Rows, row => new Row(row.Values.RemoveAt(1))),
            }
            : report;
    }

    private static string? Note(RangeResponse found, KeyRange keys) =>
        found.Kvs.Count == 0 ? $"Nothing found: {KeyArguments.Text(keys)}."
        : found.More ? $"{found.Kvs.Count} of {found.Count} keys. --limit shows more."
        : null;

    private RangeRequest Request(ParseResult arguments)
    {
        KeyRange keys = _keys.Read(arguments);
        return new RangeRequest
        {
            Key = keys.Key,
            RangeEnd = keys.End,
            Revision = arguments.GetValue(_revision),
            Limit = arguments.GetValue(_limit),
            KeysOnly = arguments.GetValue(_keysOnly),
            CountOnly = arguments.GetValue(_countOnly),
            Serializable = Choice(arguments, _consistency, ("L", false), ("S", true)),
            SortOrder = Choice(
                arguments, _order, ("", SortOrder.None), ("ASCEND", SortOrder.Ascend), ("DESCEND", SortOrder.Descend)),
            SortTarget = Choice(
                arguments,
                _sortBy,
                ("KEY", SortTarget.Key),
                ("CREATE", SortTarget.Create),
                ("MODIFY", SortTarget.Mod),
                ("VALUE", SortTarget.Value),
                ("VERSION", SortTarget.Version)),
        };
    }

    private static T Choice<T>(
        ParseResult arguments, Option<string> option, params ReadOnlySpan<(string Name, T Value)> choices)
    {
        string name = arguments.GetValue(option)?.ToUpperInvariant() ?? choices[0].Name;
        foreach ((string choice, T value) in choices)
        {
            if (choice.Equals(name, StringComparison.Ordinal))
            {
                return value;
            }
        }

        string[] names = [.. choices.ToArray().Select(choice => choice.Name).Where(choice => choice is not "")];
        throw CliException.Usage(
            "AO-CLI-9003",
            $"{option.Name} cannot be {name}.{Suggestions.Question(name, names)}",
            $"Use one of {string.Join(", ", names)}.");
    }
}
