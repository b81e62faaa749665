using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>One save of a partition. A later write of a key replaces an earlier one, so an entity's state is written
/// once however many of its turns the save has. Pure.</summary>
internal sealed class PartitionBatch
{
    // etcd allows 128, of which the session's request takes two.
    private const int MaxOperations = 126;
    private const int MaxBytes = 192 * 1024;

    private readonly Dictionary<string, ByteString?> _writes = new(StringComparer.Ordinal);
    private int _commands;
    private long _bytes;

    public List<TurnChanges> Turns { get; } = [];

    public bool IsEmpty => _writes.Count == 0;

    public bool TryAdd(TurnChanges turn)
    {
        bool isSeparate = !IsEmpty && (turn.CommitsAlone || Turns is [{ CommitsAlone: true }]);
        if (isSeparate || !TryAdd(turn.Writes, turn.Commands))
        {
            return false;
        }

        Turns.Add(turn);
        return true;
    }

    public bool TryAdd(Dictionary<string, ByteString?> writes, IReadOnlyList<Envelope> commands)
    {
        int keys = _writes.Count;
        long bytes = _bytes + commands.Sum(command => command.Body.Length);
        foreach ((string key, ByteString? value) in writes)
        {
            if (!_writes.TryGetValue(key, out ByteString? replaced))
            {
                keys++;
            }

            bytes += (value?.Length ?? 0) - (replaced?.Length ?? 0);
        }

        int messages = _commands + commands.Count;
        bool fits = bytes <= MaxBytes && messages <= ChangeEncoder.MaxMessages
            && InboxTxn.OperationsOf(keys, messages) <= MaxOperations;
        if (!fits && !IsEmpty)
        {
            return false;
        }

        foreach ((string key, ByteString? value) in writes)
        {
            _writes[key] = value;
        }

        _commands = messages;
        _bytes = bytes;
        return true;
    }

    public JobChanges ToChanges()
    {
        var changes = new JobChanges
        {
            ContinueOnRefusal = true,
            AppliesOnce = Turns.Exists(turn => turn.Failed is not null),
            Writes = [.. _writes.Select(write => OperationOf(write.Key, write.Value))],
        };
        foreach (Envelope command in Turns.SelectMany(turn => turn.Commands))
        {
            changes.Enqueue(command.To.Kind, command.To.Id, command);
        }

        return changes;
    }

    private static RequestOp OperationOf(string key, ByteString? value) =>
        value is null ? Op.Delete(key) : Op.Put(ByteString.CopyFromUtf8(key), value);
}
