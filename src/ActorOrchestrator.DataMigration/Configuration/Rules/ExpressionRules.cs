using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.MySql.Schemas.Expressions;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>Filters by values that name tables, and whose expressions can be read. Which columns there are only the
/// log of a source knows.</summary>
internal static class ExpressionRules
{
    /// <param name="path">Where the filter is.</param>
    /// <param name="filter">The filter.</param>
    /// <param name="findings">What is wrong.</param>
    public static void Check(string path, ExpressionFilter filter, Findings findings)
    {
        foreach ((string field, string pattern) in new[] { ("schema", filter.Schema), ("table", filter.Table) })
        {
            if (pattern is "")
            {
                findings.Add(
                    $"{path}.{field}", "AO-CFG-4110", "is missing.", "Write a name, or a pattern such as shard_*.");
            }

            PatternRules.Check($"{path}.{field}", pattern, findings);
        }

        (string Field, string Text)[] expressions =
        [
            ("insert-value-expr", filter.InsertValueExpr), ("update-old-value-expr", filter.UpdateOldValueExpr),
            ("update-new-value-expr", filter.UpdateNewValueExpr), ("delete-value-expr", filter.DeleteValueExpr),
        ];
        if (expressions.All(expression => expression.Text is ""))
        {
            findings.Add(
                path, "AO-CFG-4110", "has no expression.", "Write insert-value-expr: \"id < 0\", for example.");
        }

        foreach ((string field, string text) in expressions.Where(expression => expression.Text is not ""))
        {
            if (WhyNot(text) is { } problem)
            {
                findings.Add(
                    $"{path}.{field}", "AO-CFG-4116", problem,
                    "Write an SQL condition on the columns of a row, such as status = 'test' AND id % 2 = 0.");
            }
        }
    }

    private static string? WhyNot(string text)
    {
        if (text.Length > SqlExpression.MostCharacters)
        {
            return $"has {text.Length} characters. The limit is {SqlExpression.MostCharacters}.";
        }

        try
        {
            SqlExpression.Parse(text);
            return null;
        }
        catch (DdlException wrong)
        {
            return $"is \"{text}\". {wrong.Reason}";
        }
    }
}
