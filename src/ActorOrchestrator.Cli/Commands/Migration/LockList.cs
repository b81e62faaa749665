using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm lock list</c>.</summary>
internal sealed class LockList : LookVerb
{
    private readonly Argument<string?> _task = Optional<string?>("TASK", "Only for this task.");
    private readonly Option<string[]> _sources = SourcesOption("Only for this source; can be repeated.");

    public LockList()
        : base("list", "Lists the shard DDL locks, and what each is waiting for.", "ao dm lock list", canWatch: true)
    {
        Add(_task);
        Add(_sources);
    }

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments)
    {
        string? task = arguments.GetValue(_task);
        string[] sources = arguments.GetValue(_sources) ?? [];
        LockView[] locks =
        [
            .. from one in picture.Locks
               where task is null || one.Id.Task.Equals(task, StringComparison.Ordinal)
               where sources is [] || sources.Intersect(one.Sources, StringComparer.Ordinal).Any()
               select one,
        ];

        // A source takes a lock only when all its own shards have reached the DDL.
        string[] withoutLock =
        [
            .. from subtask in picture.Tasks.SelectMany(one => one.Subtasks)
               where subtask is { WaitsFor: "", Parked.IsEmpty: false }
               where task is null || subtask.Config.Task.Equals(task, StringComparison.Ordinal)
               where sources is [] || sources.Contains(subtask.Config.Source, StringComparer.Ordinal)
               from parked in subtask.Parked
               select UserText.Escape($"{subtask.Config.Task} of {subtask.Config.Source}: {parked}."),
        ];
        string[] toType = [.. locks.Select(one => one.Suggestion).Where(text => text.Length > 0)];
        return new Report(
            [
                "lock", "state", new("waitsFor", IsLong: true), new("reason", IsLong: true),
                "since", "owner", "mode", new("ddls", IsLong: true),
            ],
            [
                .. locks.Select(one => new Row(
                    one.Id.ToString(),
                    one.IsStuck ? $"{one.State}, stuck" : one.State,
                    one.Unsynced,
                    one.Reason,
                    one.Since,
                    Values.Some(one.Owner),
                    Values.Word(one.Mode),
                    one.Ddls)),
            ])
        {
            Note = locks is [] && withoutLock is [] ? "No DDLs are waiting."
                : locks is [] ? $"No lock exists yet, but tables are waiting:\n{string.Join('\n', withoutLock)}"
                : toType is [] ? null
                : "Most locks resolve automatically. If one does not, see ao lock show. To force it, run:\n"
                    + string.Join('\n', toType),
        };
    }
}
