namespace ActorOrchestrator.DataMigration.MySql.Tests.SchemaChanges.Support;

/// <summary>The one server of the tests of schema changes: the database <c>up</c> goes to <c>down</c>.</summary>
[CollectionDefinition(nameof(SchemaServer))]
public sealed class SchemaServer : ICollectionFixture<ServerFixture>
{
    internal const string Reset =
        "DROP DATABASE IF EXISTS up; DROP DATABASE IF EXISTS down; DROP DATABASE IF EXISTS copied;"
        + "DROP DATABASE IF EXISTS dm_meta;";

    /// <summary>The statements of a file that are for this server, and an empty line between two cases.</summary>
    internal static IEnumerable<string> Lines(string file) =>
        from line in File.ReadLines(Path.Combine(AppContext.BaseDirectory, "schema-changes", file))
        let own = TestServers.IsMariaDb ? "mariadb: " : "mysql: "
        where !line.StartsWith('#')
            && !line.StartsWith(TestServers.IsMariaDb ? "mysql: " : "mariadb: ", StringComparison.Ordinal)
        select line.StartsWith(own, StringComparison.Ordinal) ? line[own.Length..] : line;
}
