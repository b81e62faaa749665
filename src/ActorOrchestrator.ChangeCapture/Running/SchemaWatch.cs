using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Notices that the review of a running feed is out of date. The feed then starts again.</summary>
/// <param name="review">Of this run.</param>
/// <param name="readSchema">Reads what is ahead of the checkpoint now.</param>
internal sealed class SchemaWatch(SchemaReview review, Func<CancellationToken, Task<SchemaBacklog>> readSchema)
{
    public RowUpgrades Upgrades { get; } = new(review.UpgradeOf);

    /// <summary>The id of a statement that the review does not know; null while none was seen.</summary>
    public long? NewStatement { get; private set; }

    /// <returns>Null if it has to wait for the next review.</returns>
    /// <inheritdoc cref="SchemaReview.Admit" path="/exception"/>
    public Piece? Admit(Piece piece)
    {
        if (piece.Statements.IsEmpty || review.FindNew(piece.Statements) is not { } unknown)
        {
            return review.Admit(piece);
        }

        NewStatement = unknown.Id;
        return null;
    }

    /// <summary>For a row that cannot be mapped. It may be older than a migration which the reader, held back by the
    /// sink, does not get to.</summary>
    public async Task<bool> FindsNewStatementAsync(CancellationToken cancel)
    {
        SchemaBacklog schema = await readSchema(cancel).ConfigureAwait(false);
        if (review.FindNew(schema.Statements) is not { } unknown)
        {
            return false;
        }

        NewStatement = unknown.Id;
        return true;
    }
}
