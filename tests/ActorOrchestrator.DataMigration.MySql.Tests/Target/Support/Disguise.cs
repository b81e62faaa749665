namespace ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;

/// <summary>Rules for <see cref="CuttingProxy.Rewrite"/> that let a test server describe itself as another product.
/// </summary>
internal static class Disguise
{
    public const string TiDb = "version=8.0.11-TiDB-v8.5.0";

    private const string TiDbSettings = ",tidb_txn_mode='pessimistic',allow_auto_random_explicit_insert=1";

    /// <param name="variables">All global variables that it shows, such as <c>version=8.0.36 log_bin=ON</c>.</param>
    public static Func<string, string> As(string variables)
    {
        string shown = string.Join(
            " UNION ",
            variables.Split(' ').Select(one => one.Split('=')).Select(one => $"SELECT '{one[0]}','{one[1]}'"));
        return sql => sql.StartsWith("SHOW GLOBAL VARIABLES", StringComparison.Ordinal)
            ? shown
            : sql.Replace(TiDbSettings, "", StringComparison.Ordinal);
    }
}
