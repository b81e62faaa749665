using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm lock unlock</c>.</summary>
internal sealed class LockUnlock : ChangeVerb
{
    private readonly Argument<string> _lock =
        Required<string>("LOCK", "The lock id from ao dm lock list, in single quotes.");

    private readonly Option<string?> _owner =
        Value<string?>("--owner",
            "Pessimistic: the source that executes the DDLs; the lock's owner by default.", "SOURCE");

    private readonly Option<bool> _force =
        Flag("--force", "Pessimistic: removes the lock even if no source executes the DDLs.");

    private readonly Option<string?> _source =
        Value<string?>("--source", "Optimistic: the source of the table to unlock.", "SOURCE");

    private readonly Option<string?> _table =
        Value<string?>("--table", "Optimistic: the table of that source; by default the only one waiting.", "TABLE");

    private readonly Option<string?> _action =
        Value<string?>("--action", "Optimistic: whether to skip or execute the DDL statements.", "skip|exec");

    public LockUnlock()
        : base(
            "unlock", "Releases a lock that cannot resolve by itself.",
            "ao dm lock unlock 'orders-`shop`.`orders`' --owner east")
    {
        _source.Aliases.Add("-s");
        _table.Aliases.Add("-t");
        Add(_lock);
        Array.ForEach<Option>([_owner, _force, _source, _table, _action], Add);
    }

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        ParseResult arguments = call.Arguments;
        LockView one = picture.Lock(arguments.GetRequiredValue(_lock));
        var command = new MigrationCommand.Unlock(one.Id.ToString())
        {
            Owner = arguments.GetValue(_owner) ?? "",
            Force = arguments.GetValue(_force),
            Source = arguments.GetValue(_source) ?? "",
            Table = arguments.GetValue(_table) ?? "",
            Execute = IsExecuting(arguments.GetValue(_action), one.Mode),
        };

        // An optimistic lock has a view for each table that waits.
        LockView chosen = picture.Locks.FirstOrDefault(view => view.Id == one.Id && IsNamedBy(command, view)) ?? one;
        string ddls = string.Join("; ", chosen.Ddls);
        string effect = one.Mode is ShardMode.Optimistic
            ? $"lets {WhoOf(command)} {(command.Execute ? "execute" : "skip")} {ddls}"
            : $"lets {(command.Owner is "" ? one.Owner : command.Owner)} execute {ddls}, and the others skip it"
                + (command.Force ? "; it is removed even if that fails" : "");
        return [new(command, $"lock {one.Id}", effect) { Asks = true }];
    }

    private static bool IsNamedBy(MigrationCommand.Unlock command, LockView view) =>
        (command.Source is "" || command.Source.Equals(view.Source, StringComparison.Ordinal))
        && (command.Table is "" || Unquoted(command.Table).Equals(Unquoted(view.Table), StringComparison.Ordinal));

    private static string Unquoted(string table) => table.Replace("`", "", StringComparison.Ordinal);

    private static string WhoOf(MigrationCommand.Unlock command) =>
        $"{command.Source} {command.Table}".Trim() is { Length: > 0 } table ? table : "the waiting table";

    private static bool IsExecuting(string? action, ShardMode mode) => (action, mode) switch
    {
        ("exec", ShardMode.Optimistic) => true,
        ("skip", ShardMode.Optimistic) => false,
        (null, not ShardMode.Optimistic) => false,
        (null, _) => throw CliException.Usage(
            "AO-CLI-9003", "An optimistic lock needs --action.", "Use --action skip, or --action exec."),
        _ => throw CliException.Usage(
            "AO-CLI-9003", $"--action cannot be {action} here.",
            "Optimistic locks take --action skip and --action exec; pessimistic ones take --owner instead."),
    };
}
