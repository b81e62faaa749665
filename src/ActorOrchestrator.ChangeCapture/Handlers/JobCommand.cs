using System.IO.Hashing;
using System.Runtime.InteropServices;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Entities;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>A change on its way to one job or entity.</summary>
/// <param name="Job">The kind and the id, such as <c>customers/7</c>.</param>
/// <param name="Change">The unmapped change, with the kind that the job gets.</param>
/// <param name="RowType">The name of the type that it is mapped to.</param>
/// <param name="Enqueue">Stores it under the given command id, and returns false if the inbox knows that id.</param>
internal sealed record JobCommand(
    string Job, Change Change, string RowType, Func<string?, CancellationToken, Task<bool>> Enqueue)
{
    /// <summary>Stores a command for the actor with an id, and returns false if its inbox knows the command's id.
    /// </summary>
    public delegate Task<bool> Store<T>(string actor, Change<T> message, string? id, CancellationToken cancel)
        where T : class;

    /// <summary>Returns no command for a row without an actor, and a delete and an insert for one that changes its
    /// actor.</summary>
    public static IEnumerable<JobCommand> Of<T>(Change change, string kind, Func<T, string?> actorId, Store<T> store)
        where T : class
    {
        Change<T> typed = change.To<T>() with { Source = change };
        string? from = typed.Before is null ? null : actorId(typed.Before);
        string? to = typed.After is null ? null : actorId(typed.After);
        if (typed.Before is null || typed.After is null || string.Equals(from, to, StringComparison.Ordinal))
        {
            return For(to ?? from, typed);
        }

        return
        [
            .. For(from, typed with { Kind = ChangeKind.Delete, After = null }),
            .. For(to, typed with { Kind = ChangeKind.Insert, Before = null }),
        ];

        JobCommand[] For(string? actor, Change<T> message) => actor is null ? [] :
        [
            new($"{kind}/{actor}", change with { Kind = message.Kind }, typeof(T).Name,
                (id, cancel) => store(actor, message, id, cancel)),
        ];
    }

    /// <param name="jobs">Of the route's kind.</param>
    /// <param name="value">Of a job that has to be created.</param>
    public static Store<T> ForJobs<T, TValue>(IJobs<TValue> jobs, Func<T, TValue> value)
        where T : class => async (job, message, id, cancel) =>
    {
        try
        {
            return await jobs.EnqueueAsync(job, message, id, cancel).ConfigureAwait(false);
        }
        catch (JobException absent) when (absent.Code is JobException.NotFoundCode)
        {
            await jobs.TryAddAsync(job, value(message.Row), cancel).ConfigureAwait(false);
            return await jobs.EnqueueAsync(job, message, id, cancel).ConfigureAwait(false);
        }
    };

    public static Store<T> ForEntities<T>(EntityCallClient entities)
        where T : class =>
        (entity, message, id, cancel) =>
        {
            // The id waits for the feed's checkpoint, so it need not be remembered for a day as well.
            Envelope command = entities.Pack(entity, message) with
            {
                DuplicateWindow = entities.Kind.Options.DuplicateWindow,
                IdCoversBody = false, // The id has the row, which a later version of the program may encode otherwise.
            };
            return entities.EnqueueAsync(command, id, cancel);
        };

    /// <summary>The id by which the job's inbox ignores a redelivery.</summary>
    /// <remarks>Two different changes must never share an id, or the second would be lost. Ts and Number alone do not
    /// ensure that: the numbers depend on the feed's tables, a replica may log rows in another order, and all chunks
    /// of a snapshot of an idle server have the same ts.</remarks>
    public string IdIn(SinkContext feed)
    {
        var hash = new XxHash128();
        long snapshotRequest = Change.Kind is ChangeKind.Snapshot ? feed.Identity.Request : 0;
        AddNumbers(Change.Ts, Change.Number, (long)Change.Kind, snapshotRequest);
        foreach (string text in feed.Spec.Tables.Concat([feed.Identity.Feed, Job, RowType, $"{Change.Table}"]))
        {
            AddNumbers(text.Length);
            hash.Append(MemoryMarshal.AsBytes(text.AsSpan()));
        }

        foreach (Cell cell in (Change.Before?.Cells ?? []).Concat(Change.After?.Cells ?? []))
        {
            AddNumbers((long)cell.Kind, cell.HasBytes ? cell.Length : cell.Number);
            hash.Append(cell.Span);
        }

        return Convert.ToHexStringLower(hash.GetCurrentHash());

        void AddNumbers(params ReadOnlySpan<long> numbers) => hash.Append(MemoryMarshal.AsBytes(numbers));
    }
}
