namespace ActorOrchestrator.DataMigration.ShardDdl;

/// <summary>The coordination of DDLs for one downstream table of a task. As text <c>task-`db`.`t`</c>.</summary>
/// <param name="Task">The task; it may have dashes.</param>
/// <param name="Target">The downstream table.</param>
internal readonly record struct LockId(string Task, TableName Target)
{
    /// <summary>Reads an id from its end, since a task may be called anything. Simple names need no quotes, which
    /// shells do not like: <c>task-db.t</c>.</summary>
    /// <returns>Null if it is no id of a lock.</returns>
    public static LockId? Parse(string text)
    {
        int end = text.Length;
        return Quoted.ReadBack(text, ref end) is { } table && end > 0 && text[--end] is '.'
            && Quoted.ReadBack(text, ref end) is { } schema && end > 1 && text[--end] is '-'
            ? new LockId(text[..end], new TableName(schema, table))
            : null;
    }

    /// <summary>The id as one types it in a shell: without quotes if no name needs them.</summary>
    public string Typed() => IsSimple(Target.Schema) && IsSimple(Target.Table) && IsSimple(Task.Replace('-', '_'))
        ? $"{Task}-{Target.Schema}.{Target.Table}"
        : ShellWord.Of($"{this}");

    public override string ToString() => $"{Task}-{Target}";

    private static bool IsSimple(string name) => name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '_');
}
