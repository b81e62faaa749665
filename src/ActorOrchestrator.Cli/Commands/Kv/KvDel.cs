using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Kv;

/// <summary><c>ao kv del</c>.</summary>
internal sealed class KvDel : Verb, IOperation
{
    private readonly KeyArguments _keys;
    private readonly Option<bool> _previous = Flag("--prev-kv", "Shows the deleted key-value pairs.");

    public KvDel()
        : base("del", "Deletes keys, after showing them.", "ao kv del /demo/ --prefix")
    {
        _keys = new KeyArguments(this);
        Add(_previous);
    }

    /// <inheritdoc/>
    public RequestOp ToOperation(ParseResult arguments) =>
        Op.Delete(_keys.Read(arguments), arguments.GetValue(_previous));

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        KeyRange keys = _keys.Read(call.Arguments);
        await using IEtcdClient etcd = call.Connect();
        RequestOp delete = ToOperation(call.Arguments);
        DeleteRangeResponse? deleted = call.Settings is { Yes: true, DryRun: false }
            ? await etcd.Kv.DeleteRangeAsync(delete.RequestDeleteRange, cancellationToken: stop)
            : null;
        while (deleted is null)
        {
            RangeResponse found = await etcd.Kv.RangeAsync(
                new RangeRequest { Key = keys.Key, RangeEnd = keys.End, Limit = Limits.PreviewedKeys },
                cancellationToken: stop);
            if (found.Count == 0)
            {
                deleted = new DeleteRangeResponse { Header = found.Header };
                break;
            }

            if (!await call.ConfirmAsync(Preview(found), stop))
            {
                return ExitCodes.Done;
            }

            // A key that was put while the user was being asked is not what was shown.
            TxnResponse answer = await Txn.When(Guard.ModRevision(keys).LessThan(found.Header.Revision + 1))
                .Then(delete).CommitAsync(etcd.Kv, cancellationToken: stop);
            if (answer.Succeeded)
            {
                deleted = answer.Responses[0].ResponseDeleteRange;
                deleted.Header = answer.Header;
            }
            else
            {
                call.Progress("Nothing was deleted, because a key was put meanwhile. --yes deletes without asking.");
            }
        }

        string sentence = deleted.Deleted == 0
            ? $"Nothing found: {KeyArguments.Text(keys)}."
            : $"{Count(deleted.Deleted)} deleted.";
        Report report = deleted.PrevKvs.Count == 0
            ? Report.One(("deleted", deleted.Deleted)) with { Sentence = sentence }
            : KeyArguments.Pairs(deleted.PrevKvs) with { Note = sentence };
        return call.Print(report with { Message = deleted });
    }

    private static Report Preview(RangeResponse found) =>
        KeyArguments.Pairs(found.Kvs) with
        {
            Note = found.More
                ? $"{Count(found.Count)} will be deleted; the first {found.Kvs.Count} are shown."
                : $"{Count(found.Count)} will be deleted.",
        };

    private static string Count(long keys) => keys == 1 ? "1 key" : $"{Values.ForPeople(keys, default)} keys";
}
