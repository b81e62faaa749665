using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities;

/// <summary>Keeps one call of a handler from waiting for an entity that waits for this handler.</summary>
/// <remarks>Each stored call lists the entities that wait for it, so the inboxes are the graph of who waits for whom.
/// </remarks>
/// <param name="callers">The chain of the call, which ends with the handler's entity.</param>
internal sealed class CallCycleClient(OrchestratorSetting setting, OutgoingMessage call, IReadOnlyList<string> callers)
{
    private const int MaxEntities = 32;

    private readonly string _target = $"{setting.Root}{call.To.Kind}/{call.Entity}";

    /// <exception cref="JobException">The call's own chain has its target, or is too long.</exception>
    public void RequireOpenChain()
    {
        if (callers.Count >= MaxEntities || callers.Contains(_target, StringComparer.Ordinal))
        {
            throw new JobException(
                "AO-JOB-0321",
                $"The call to {_target} was not sent: it would close a cycle, or a chain of over {MaxEntities} calls. "
                + $"Use Send, which does not wait. These entities are waiting: {ListText.Of(callers)}.");
        }
    }

    /// <summary>Has the call discarded if its target waits for it in another chain. Its reply is then a failure.
    /// </summary>
    public async Task BreakDeadlockAsync()
    {
        try
        {
            if (await IsDeadlockedAsync().ConfigureAwait(false))
            {
                await DiscardAsync().ConfigureAwait(false);
            }
        }
        catch (Exception failure) when (failure is EtcdException or JobException)
        {
            // The call itself is stored, and the next wait tries again.
        }
    }

    private async Task<bool> IsDeadlockedAsync()
    {
        List<string> waiting = [callers[^1]];
        for (int i = 0; i < Math.Min(waiting.Count, MaxEntities); i++)
        {
            IEnumerable<StoredMessage> commands = await ReadCommandsAsync(waiting[i]).ConfigureAwait(false);
            waiting = [.. waiting.Union(commands.SelectMany(one => one.Header?.Callers ?? []), StringComparer.Ordinal)];
            if (waiting.Contains(_target, StringComparer.Ordinal))
            {
                return true;
            }
        }

        return false;
    }

    // If the call repeats an id, the stored command has another stamp.
    private async Task DiscardAsync()
    {
        IEnumerable<StoredMessage> commands = await ReadCommandsAsync(_target).ConfigureAwait(false);
        if (commands.FirstOrDefault(one => one.Id.Equals(call.Id ?? call.Stamp, StringComparison.Ordinal)) is { } own)
        {
            string reason = $"It closes a cycle: {_target} waits for {callers[^1]}. Use Send, which does not wait.";
            Envelope order = EntityOrders.Of(call.To.Kind, call.Entity!, EntityOrders.Discard, $"{own.Key}\n{reason}");
            OutgoingMessage message = setting.Encoder.Command(order, id: null, setting.Time.GetUtcNow(), span: null);
            await setting.Entities.Store.SendAsync(message, new JobOptions(), revived: null, CancellationToken.None)
                .ConfigureAwait(false);
        }
    }

    private async Task<IEnumerable<StoredMessage>> ReadCommandsAsync(string address)
    {
        KeyPrefix root = setting.Root;
        if (!address.StartsWith(root.Text, StringComparison.Ordinal)
            || address[root.Text.Length..].Split('/', 2) is not [var kind, var id])
        {
            return []; // It belongs to another orchestrator.
        }

        KeyRange range = new EntityKeys(setting.Entities.Keys, kind).Entries(InboxKeys.Commands, id);
        RangeResponse read = await setting.Etcd.Kv.GetAsync(range).ConfigureAwait(false);
        return read.Kvs.Select(entry => StoredMessage.Of(setting.Entities.Keys, entry));
    }
}
