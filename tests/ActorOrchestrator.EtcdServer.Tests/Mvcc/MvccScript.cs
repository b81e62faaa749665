using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.Testing.Tests.Model.Golden;
using Google.Protobuf;
using KeyRange = ActorOrchestrator.EtcdServer.Mvcc.KeyRange;

namespace ActorOrchestrator.EtcdServer.Tests.Mvcc;

/// <summary>Answers the commands of a transcript from the server's store, as an etcd alone would.</summary>
internal sealed class MvccScript
{
    private readonly TestLeases _leases = new();
    private readonly Dictionary<long, long> _granted = [];
    private readonly MvccStore _store;

    public MvccScript() => _store = new MvccStore(_leases);

    private ResponseHeader Header => new() { Revision = _store.Revision };

    public string Answer(string[] command)
    {
        var words = new ScriptWords(command);
        try
        {
            return string.Join('\n', Answer(words.Next(), words, isBrief: command.Contains("brief")));
        }
        catch (RefusedException refusal)
        {
            return $"error {(int)refusal.Error.Status} {refusal.Error.Text}";
        }
    }

    private IEnumerable<string> Answer(string command, ScriptWords words, bool isBrief) => command switch
    {
        "get" => Get(ScriptRequests.Range(words), isBrief),
        "put" => Put(ScriptRequests.Put(words)),
        "del" => Delete(ScriptRequests.Delete(words)),
        "txn" => Txn(ScriptRequests.Txn(words)),
        "compact" => Compact(words.NextNumber()),
        "grant" => Grant(words.NextNumber(), words.NextNumber()),
        "revoke" => Revoke(words.NextNumber()),
        "lease" => [Lease(words.NextNumber())],
        "leases" => [string.Join(' ', _leases.Ids.Select(id => $"{id}").Prepend("leases"))],
        "hashkv" => [$"hash={_store.Publish().HashKv(words.IsAtEnd ? 0 : words.NextNumber())} "
            + $"compact={_store.CompactRevision}"],
        "events" => Events(words.NextNumber(), KeyRange.Of(words.NextBytes(), words.NextRangeEnd())),
        _ => throw new FormatException($"Unknown command {command}"),
    };

    private IEnumerable<string> Get(RangeRequest request, bool isBrief)
    {
        RequestCheck.Check(request);
        RangeResponse answer = Sent.Parse(RangeResponse.Parser, _store.Publish().Range(request, Header));
        return isBrief ? ScriptAnswers.Brief(answer) : ScriptAnswers.Of(answer);
    }

    private IEnumerable<string> Put(PutRequest request)
    {
        RequestCheck.Check(request);
        PutResponse answer = _store.Put(request);
        answer.Header = Header;
        return ScriptAnswers.Of(answer);
    }

    private IEnumerable<string> Delete(DeleteRangeRequest request)
    {
        RequestCheck.Check(request);
        DeleteRangeResponse answer = _store.DeleteRange(request);
        answer.Header = Header;
        return ScriptAnswers.Of(answer);
    }

    private IEnumerable<string> Txn(TxnRequest request)
    {
        RequestCheck.Check(request, operationsMax: 128);
        TxnResponse answer = RequestCheck.IsReadOnly(request) ? _store.Publish().Txn(request) : _store.Txn(request);
        answer.Header = Header;
        return ScriptAnswers.Of(answer);
    }

    private IEnumerable<string> Compact(long revision)
    {
        _store.ScheduleCompaction(revision);
        while (_store.CompactSome(changesMax: 3))
        {
        }

        return [$"rev={_store.Revision}"];
    }

    // Leases are the business of others: only what keys they have is asked here.
    private IEnumerable<string> Grant(long id, long ttl)
    {
        if (ttl > 9_000_000_000)
        {
            throw new RefusedException(EtcdErrorTexts.LeaseTtlTooLarge);
        }

        if (_leases.Exists(id))
        {
            throw new RefusedException(EtcdErrorTexts.LeaseExists);
        }

        _leases.Grant(id);
        _granted[id] = Math.Max(ttl, 2);
        return [$"lease {id} ttl {_granted[id]}"];
    }

    private IEnumerable<string> Revoke(long id)
    {
        if (!_leases.Exists(id))
        {
            throw new RefusedException(EtcdErrorTexts.LeaseNotFound);
        }

        _store.DeleteKeys(_leases.Revoke(id));
        _granted.Remove(id);
        return [$"rev={_store.Revision}"];
    }

    private string Lease(long id) => string.Join(' ', _leases.KeysOf(id)
        .Select(key => ScriptWords.Write(ByteString.CopyFrom(key.Span)))
        .Prepend($"granted {_granted.GetValueOrDefault(id)}"));

    private IEnumerable<string> Events(long revision, KeyRange keys)
    {
        if (revision < _store.CompactRevision)
        {
            return [$"compacted {_store.CompactRevision}"];
        }

        IEnumerable<string> lines = Sent.Changes(_store.Publish(), revision)
            .Where(change => keys.Contains(change.KeySpan))
            .Select(change => ScriptAnswers.Of(
                Sent.EventOf(change), change.PairBefore(_store.CompactRevision)?.ToMessage()));
        return lines.DefaultIfEmpty("(none)");
    }
}
