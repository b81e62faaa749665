using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm lock show</c>.</summary>
internal sealed class LockShow : LookVerb
{
    private readonly Argument<string> _lock =
        Required<string>("LOCK", "The lock id from ao dm lock list, in single quotes.");

    public LockShow()
        : base("show", "Shows a lock with the state of each shard.", "ao dm lock show 'orders-`shop`.`orders`'") =>
        Add(_lock);

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments)
    {
        LockView one = picture.Lock(arguments.GetRequiredValue(_lock));

        // An optimistic lock has a view for each table that waits.
        ImmutableArray<string> others =
        [
            .. picture.Locks.Where(view => view.Id == one.Id).Skip(1)
                .Select(view => $"{view.Owner}: {string.Join("; ", view.Ddls)}"),
        ];
        return Report.One(
        [
            ("lock", one.Id.ToString()),
            ("mode", Values.Word(one.Mode)),
            ("state", one.State),
            ("stuck", one.IsStuck),
            ("since", one.Since),
            ("owner", Values.Some(one.Owner)),
            ("ddls", one.Ddls),
            ("synced", one.Synced),
            ("waitsFor", one.Unsynced),
            ("reason", Values.Some(one.Reason)),
            ("next", Values.Some(one.Advice is "" ? one.Suggestion : one.Advice)),
            .. one.Advice is "" ? (ImmutableArray<(Column, object?)>)[] : [("force", one.Suggestion)],
            .. others.IsEmpty ? (ImmutableArray<(Column, object?)>)[] : [("alsoWaiting", others)],
        ]).With("details", one.Details);
    }
}
