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
        ]).With("details", one.Details);
    }
}
