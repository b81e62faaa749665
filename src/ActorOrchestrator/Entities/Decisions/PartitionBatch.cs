using ActorOrchestrator.Activations;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>One commit of a partition. A later write of a key replaces an earlier one, so an entity's state is written
/// once however many of its turns the commit has. Pure.</summary>
/// <param name="now">From when the ids of its turns are remembered.</param>
internal sealed class PartitionBatch(IdLog ids, DateTimeOffset now)
{
    // etcd allows 128, of which the session's request takes two.
    private const int MaxOperations = 126;
    private const int MaxBytes = 192 * 1024;

    private readonly Dictionary<string, ByteString?> _writes = new(StringComparer.Ordinal);
    private readonly Dictionary<long, List<HandledId>> _handled = [];
    private readonly List<IdWrites> _idWrites = [];
    private int _otherOperations;
    private int _commands;
    private long _bytes;

    public List<TurnChanges> Turns { get; } = [];

    public bool IsEmpty => _writes.Count + _otherOperations == 0;

    /// <summary>A failed command is put again, and an operator may remove it before a request is repeated.</summary>
    public bool AppliesOnce => Turns.Exists(turn => turn.Failed is not null);

    public IEnumerable<Envelope> Commands => Turns.SelectMany(turn => turn.Commands);

    /// <summary>Adds a step of the expiry of ids, unless the batch is half full.</summary>
    public void TryAddExpiry()
    {
        if (_writes.Count > MaxOperations / 2 || _bytes > MaxBytes / 2)
        {
            return;
        }

        IdWrites expiry = ids.Expire(now);
        _idWrites.Add(expiry);
        _otherOperations += expiry.Operations.Count;
        _bytes += expiry.Operations.Sum(operation => operation.CalculateSize());
    }

    public bool TryAdd(TurnChanges turn)
    {
        bool isSeparate = !IsEmpty && (turn.CommitsAlone || Turns is [{ CommitsAlone: true }] || MayOverlap(turn));
        long until = turn.Handled is null ? 0 : turn.Retention.GenerationAt(now, turn.HandledSentAt);
        int idOperations = 0;
        if (turn.Handled is { Reply: { } reply })
        {
            idOperations = (_handled.ContainsKey(until) ? 0 : 1) + (IdPage.IsLong(reply) ? 1 : 0);
        }

        int otherOperations = idOperations + (turn.ErasedKeys is null ? 0 : 1);
        if (isSeparate || !TryAdd(turn.Writes, turn.Commands, otherOperations, turn.Handled?.Reply!.Length ?? 0))
        {
            return false;
        }

        if (turn.Handled is { } handled)
        {
            _handled.TryAdd(until, []);
            _handled[until].Add(handled);
        }

        Turns.Add(turn);
        return true;
    }

    public bool TryAdd(Dictionary<string, ByteString?> writes) => TryAdd(writes, [], otherOperations: 0, idBytes: 0);

    /// <summary>Called once, after the last addition.</summary>
    public ImmutableArray<RequestOp> Complete()
    {
        if (Turns.Exists(turn => turn.Turn.Entry.Header?.Type is EntityOrders.Erase))
        {
            ids.ClosePages();
        }

        _idWrites.AddRange(_handled.Select(generation => ids.Append(generation.Key, generation.Value)));
        return
        [
            .. _writes.Select(write => OperationOf(write.Key, write.Value)),
            .. _idWrites.SelectMany(writes => writes.Operations),
            .. Turns.Select(turn => turn.ErasedKeys).OfType<KeyRange>().Select(keys => Op.Delete(keys)),
        ];
    }

    public void OnCommitted() => _idWrites.ForEach(writes => writes.OnCommitted());

    private static RequestOp OperationOf(string key, ByteString? value) =>
        value is null ? Op.Delete(key) : Op.Put(ByteString.CopyFromUtf8(key), value);

    // A turn puts a ticket for each onFailure, and an erasure deletes the range of its entity's tickets. etcd refuses a
    // transaction that puts a key which it also deletes.
    private bool MayOverlap(TurnChanges turn) => turn.ErasedKeys is null
        ? turn.Commands.Count > 0 && Turns.Exists(earlier => earlier.ErasedKeys is not null)
        : _commands > 0;

    private bool TryAdd(
        Dictionary<string, ByteString?> writes, IReadOnlyList<Envelope> commands, int otherOperations, int idBytes)
    {
        int operations = _writes.Count + _otherOperations + otherOperations;
        long bytes = _bytes + idBytes + commands.Sum(command => command.Body.Length);
        foreach ((string key, ByteString? value) in writes)
        {
            if (!_writes.TryGetValue(key, out ByteString? replaced))
            {
                operations++;
            }

            bytes += (value?.Length ?? 0) - (replaced?.Length ?? 0);
        }

        int messages = _commands + commands.Count;
        bool fits = bytes <= MaxBytes
            && messages <= ChangeEncoder.MaxMessages
            && InboxTxn.OperationsOf(operations, messages) <= MaxOperations;
        if (!fits && !IsEmpty)
        {
            return false;
        }

        foreach ((string key, ByteString? value) in writes)
        {
            _writes[key] = value;
        }

        _otherOperations += otherOperations;
        _commands = messages;
        _bytes = bytes;
        return true;
    }
}
