using Google.Protobuf;

namespace ActorOrchestrator.Entities.States;

/// <summary>Sends the lines of a file to the hosts of their entities. One instance is for one import.</summary>
internal sealed class ImportClient(EntityStoreClient store, StateFile file)
{
    // A large state weighs 64 commands, and a tool is refused at a backlog of 10,000.
    private const int LinesAtOnce = 128;

    private readonly Lock _lock = new();
    private readonly SortedDictionary<int, string> _conflicts = [];

    /// <summary>How many states are known to be stored, also after a failure.</summary>
    public int Imported { get; private set; }

    /// <summary>The ids of the entities that have kept another state than their line's, in the file's order.</summary>
    public IReadOnlyCollection<string> Conflicts => _conflicts.Values;

    /// <summary>Has the hosts read every line with their codec. No state changes.</summary>
    /// <inheritdoc cref="SendAllAsync" path="/exception"/>
    public Task CheckAsync(CancellationToken cancel) => SendAllAsync(EntityOrders.CheckLine, (_, _) => { }, cancel);

    /// <inheritdoc cref="SendAllAsync" path="/exception"/>
    public Task StoreAsync(bool replaces, CancellationToken cancel) =>
        SendAllAsync(replaces ? EntityOrders.ReplaceLine : EntityOrders.ImportLine, OnStoreReply, cancel);

    private void OnStoreReply(StateLine line, ByteString reply)
    {
        lock (_lock)
        {
            if (reply == StoredReply.OfOrder(hasChanged: true))
            {
                Imported++;
            }
            else if (reply != StoredReply.SameState)
            {
                _conflicts.Add(line.Number, line.Id);
            }
        }
    }

    /// <exception cref="JobException">That of the first line that has failed, with the line's number.</exception>
    private async Task SendAllAsync(string order, Action<StateLine, ByteString> onReply, CancellationToken cancel)
    {
        // After a failure no further line is sent, but those under way finish: one of them may be an earlier line.
        SortedDictionary<int, JobException> failures = [];
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = LinesAtOnce, CancellationToken = cancel };
        await Parallel.ForEachAsync(file.ReadLines().TakeWhile(_ => !HasFailed()), parallel, SendAsync)
            .ConfigureAwait(false);
        if (failures.Count > 0)
        {
            (int number, JobException first) = failures.First();
            string reason = first.Message[first.Code.Length..].Trim();
            throw new JobException(first.Code, $"Line {number}: {reason}", first.IsOutcomeUnknown, first);
        }

        bool HasFailed()
        {
            lock (_lock)
            {
                return failures.Count > 0;
            }
        }

        async ValueTask SendAsync(StateLine line, CancellationToken stop)
        {
            try
            {
                ByteString reply =
                    await store.Repairs.SendLineAsync(order, line.Id, line.State, stop).ConfigureAwait(false);
                onReply(line, reply);
            }
            catch (JobException failure)
            {
                lock (_lock)
                {
                    failures.Add(line.Number, failure);
                }
            }
        }
    }
}
