using System.Text.RegularExpressions;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Tells from their texts which routines and views may write. Pure.</summary>
/// <remarks>It errs on the safe side: a word in a string counts, and so does a name that is part of another.</remarks>
internal static partial class WritingPrograms
{
    /// <summary>A word that begins a statement that may write. With a parenthesis, some are functions.</summary>
    [GeneratedRegex(
        @"\b((INSERT|REPLACE|TRUNCATE)\b(?!\s*\()|(UPDATE|DELETE|CREATE|ALTER|DROP|RENAME|CALL|EXECUTE)\b)",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant, 10_000)]
    private static partial Regex Write { get; }

    /// <summary>Whether a routine has such a statement itself. An empty text is one that may not be read.</summary>
    public static bool Writes(SqlBody routine) => routine.Text is "" || Write.IsMatch(routine.Text);

    /// <summary>The routines that write, also through any chain of functions and views.</summary>
    public static IEnumerable<SqlBody> Among(List<SqlBody> routines, List<SqlBody> views)
    {
        HashSet<SqlBody> writing = [.. routines.Where(Writes), .. views.Where(view => view.Text is "")];
        var unfollowed = new Queue<SqlBody>(writing);
        while (unfollowed.TryDequeue(out SqlBody? used))
        {
            foreach (SqlBody user in used.IsProcedure ? [] : routines.Concat(views))
            {
                if (user.Text.Contains(used.Name.Table, StringComparison.OrdinalIgnoreCase) && writing.Add(user))
                {
                    unfollowed.Enqueue(user);
                }
            }
        }

        return routines.Where(writing.Contains);
    }
}

/// <summary>A routine or a view.</summary>
/// <param name="Type">Such as <c>FUNCTION</c> or <c>PACKAGE BODY</c>.</param>
/// <param name="Name">With its schema.</param>
/// <param name="Text">Its body.</param>
/// <param name="Definer">Empty if it runs with the privileges of its caller.</param>
internal sealed record SqlBody(string Type, TableName Name, string Text, string Definer)
{
    /// <summary>Only CALL uses a procedure, and that word counts as a write by itself.</summary>
    public bool IsProcedure => Type is "PROCEDURE";
}
