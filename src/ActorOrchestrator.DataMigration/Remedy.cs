namespace ActorOrchestrator.DataMigration;

/// <summary>Completes the commands in error messages. Pure.</summary>
/// <remarks>Most code that finds an error does not know its task or source, so it writes <c>&lt;task&gt;</c> and
/// <c>&lt;source&gt;</c>. They are filled in where a message leaves that code: in the worker's report, from which the
/// status, the journal and the log are made, and in the commands that run connectors themselves. An argument that only
/// the user knows is written in capitals, as in the help of <c>ao</c>.</remarks>
internal static class Remedy
{
    /// <param name="text">A message.</param>
    /// <param name="task">Empty if it is not known.</param>
    /// <param name="source">Empty if it is not known.</param>
    public static string WithNames(string text, string task, string source = "") =>
        Fill(Fill(text, "<task>", task, "TASK"), "<source>", source, "SOURCE");

    /// <summary>The command that copies a table again, by its name in the target or in a source.</summary>
    public static string Copy(TableName table) => $"ao task copy <task> {ShellWord.Of(table)}";

    private static string Fill(string text, string placeholder, string name, string unknown) =>
        text.Contains(placeholder, StringComparison.Ordinal)
            ? text.Replace(placeholder, name is "" ? unknown : ShellWord.Of(name), StringComparison.Ordinal)
            : text;
}
