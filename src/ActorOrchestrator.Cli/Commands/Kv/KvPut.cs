using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Kv;

/// <summary><c>ao kv put</c>.</summary>
internal sealed class KvPut : Verb, IOperation
{
    private readonly Argument<string> _key = Required<string>("KEY", "The key.");
    private readonly Argument<string?> _value =
        Optional<string?>("VALUE", "The value; standard input by default. Put -- before a value that begins with -.");

    private readonly Option<string> _lease =
        Value<string>("--lease", "The lease to attach the key to, as shown by ao lease grant.", "ID");

    private readonly Option<bool> _previous = Flag("--prev-kv", "Shows the previous key-value pair.");
    private readonly Option<bool> _keepValue = Flag("--ignore-value", "Keeps the value, and changes the lease only.");
    private readonly Option<bool> _keepLease = Flag("--ignore-lease", "Keeps the lease, and changes the value only.");

    public KvPut()
        : base("put", "Writes a key.", "ao kv put /demo/greeting Hello")
    {
        Add(_key);
        Add(_value);
        Array.ForEach<Option>([_lease, _previous, _keepValue, _keepLease], Add);
    }

    /// <inheritdoc/>
    public RequestOp ToOperation(ParseResult arguments) => Op.Put(Request(arguments, Typed(arguments)));

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        ByteString? value = Typed(call.Arguments);
        if (value is null && !call.Arguments.GetValue(_keepValue))
        {
            // The terminal cannot be told to stop reading; whoever waits for it can.
            value = await ByteString.FromStreamAsync(call.Shell.In, CancellationToken.None).WaitAsync(stop);
        }

        PutRequest request = Request(call.Arguments, value);
        await using IEtcdClient etcd = call.Connect();
        if (call.Settings.DryRun)
        {
            RangeResponse now = await etcd.Kv.GetAsync(KeyRange.Single(request.Key), cancellationToken: stop);
            return call.Print(Report.One(
                ("key", Escapes.Of(request.Key)),
                (new("before", IsLong: true), now.Kvs is [var there] ? Escapes.Of(there.Value) : null),
                (new("after", IsLong: true), request.IgnoreValue ? "(as before)" : Escapes.Of(request.Value))));
        }

        PutResponse put = await etcd.Kv.PutAsync(request, cancellationToken: stop);
        string before = put.PrevKv is { } old ? $" Before: {UserText.Escape(Escapes.Of(old.Value))}" : "";
        return call.Print(Report.One(("revision", put.Header.Revision)) with
        {
            Message = put,
            Sentence = $"OK, revision {Values.ForPeople(put.Header.Revision, default)}.{before}",
        });
    }

    private ByteString? Typed(ParseResult arguments) =>
        arguments.GetValue(_value) is { } text ? ByteString.CopyFromUtf8(text) : null;

    private PutRequest Request(ParseResult arguments, ByteString? value)
    {
        bool keepsValue = arguments.GetValue(_keepValue);
        if (keepsValue == value is not null)
        {
            throw CliException.Usage(
                "AO-CLI-9003",
                keepsValue ? "--ignore-value takes no VALUE." : "VALUE is missing.",
                $"For example `{Example}`.");
        }

        return new PutRequest
        {
            Key = arguments.GetRequiredValue(_key) is { Length: > 0 } key
                ? ByteString.CopyFromUtf8(key)
                : throw CliException.Usage("AO-CLI-9003", "The key must not be empty.", $"For example `{Example}`."),
            Value = value ?? ByteString.Empty,
            Lease = LeaseIds.Parse(arguments.GetValue(_lease) ?? "0"),
            PrevKv = arguments.GetValue(_previous),
            IgnoreValue = keepsValue,
            IgnoreLease = arguments.GetValue(_keepLease),
        };
    }
}
