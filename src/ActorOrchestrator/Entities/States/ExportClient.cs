using System.Runtime.CompilerServices;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.States;

/// <summary>Exports the states that a kind has at one moment. Thread-safe.</summary>
internal sealed class ExportClient(JobClient jobs, EntityStoreClient store)
{
    /// <summary>Yields whole lines, and nothing before all states are read.</summary>
    /// <remarks>The lines wait in a temporary file. Otherwise a slow reader would hold up the scan until etcd compacts
    /// its revision, and a failure would leave a part that looks like a whole export.</remarks>
    /// <param name="isStatesOnly">Whether the user accepts the loss of reminders, commands and dead letters.</param>
    /// <exception cref="JobException">It would be incomplete, or etcd has failed.</exception>
    /// <exception cref="IOException">The temporary file cannot be written.</exception>
    public async IAsyncEnumerable<ByteString> ExportAsync(
        bool isStatesOnly, [EnumeratorCancellation] CancellationToken cancel)
    {
        long revision = await store.States.ReadRevisionAsync(cancel).ConfigureAwait(false);
        if (!isStatesOnly)
        {
            await RequireOnlyStatesAsync(revision, cancel).ConfigureAwait(false);
        }

        FileStream spool = CreateSpool();
        await using (spool.ConfigureAwait(false))
        {
            List<int> pageLengths = [];
            await foreach (IEnumerable<StoredState> page in store.States.ReadPagesAsync(revision, cancel)
                .ConfigureAwait(false))
            {
                ByteString lines = StateLines.Write(page);
                await spool.WriteAsync(lines.Memory, cancel).ConfigureAwait(false);
                pageLengths.Add(lines.Length);
            }

            spool.Position = 0;
            foreach (int length in pageLengths)
            {
                byte[] lines = new byte[length];
                await spool.ReadExactlyAsync(lines, cancel).ConfigureAwait(false);
                yield return UnsafeByteOperations.UnsafeWrap(lines);
            }
        }
    }

    // Only its owner can read it. It loses its name at once, so that no personal data outlasts a killed process.
    private static FileStream CreateSpool()
    {
        string path = Path.GetTempFileName();
        try
        {
            return new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete);
        }
        finally
        {
            File.Delete(path);
        }
    }

    private async Task RequireOnlyStatesAsync(long revision, CancellationToken cancel)
    {
        EntityKeys own = store.Keys;
        List<(string Kind, string What, KeyRange Keys)> parts =
        [
            (store.Kind, "reminder", KeyRange.Prefix(own.AllReminders)),
            (store.Kind, "dead letter", own.Inbox.Entries(own.Address, InboxKeys.DeadLetters)),
        ];

        // A command does not name its sender. One that waits for another kind may carry money that has left a state
        // of this kind, or may lead to an answer.
        foreach (string kind in (await jobs.ListEntityKindsAsync(cancel).ConfigureAwait(false)).Keys)
        {
            KeyRange commands = own.Inbox.Entries(EntityInboxKeys.AddressOf(kind), InboxKeys.Commands);
            parts.Add((kind, "waiting command", commands));
        }

        List<string> leftOut = [];
        foreach ((string kind, string what, KeyRange keys) in parts)
        {
            long count = await store.States.CountAsync(keys, revision, cancel).ConfigureAwait(false);
            if (count > 0)
            {
                leftOut.Add($"{ListText.CountOf(count, what)} of {kind}");
            }
        }

        if (leftOut.Count > 0)
        {
            throw new JobException(
                "AO-JOB-0349",
                $"Nothing was exported, because an export has only states, and would lack {ListText.Of(leftOut)}.");
        }
    }
}
