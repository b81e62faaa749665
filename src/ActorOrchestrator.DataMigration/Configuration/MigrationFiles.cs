using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.DataMigration;

/// <summary>Reads source and task files as <c>ao</c> does, with the passwords and certificates that they name.
/// </summary>
/// <remarks>Warnings about fields without effect come with the reply to the command that stores them.</remarks>
public static class MigrationFiles
{
    /// <summary>Reads a <c>source.yaml</c>.</summary>
    /// <param name="path">The file. Paths in it are relative to its folder.</param>
    /// <param name="key">Decrypts a password that <c>dmctl encrypt</c> has made; null for none.</param>
    /// <exception cref="FormatException">It is invalid; the message has all errors.</exception>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static SourceConfig ReadSource(string path, SecretKey? key = null) =>
        Read(path, key, SourceFile.Read).ResolvedAgainst(FolderOf(path));

    /// <summary>Reads a <c>task.yaml</c>.</summary>
    /// <inheritdoc cref="ReadSource"/>
    public static TaskConfig ReadTask(string path, SecretKey? key = null) =>
        Read(path, key, TaskFile.Read).ResolvedAgainst(FolderOf(path));

    private static string FolderOf(string path) => Path.GetDirectoryName(Path.GetFullPath(path)) ?? path;

    private static T Read<T>(string path, SecretKey? key, Func<string, string, FileContext, Parsed<T>> read)
        where T : class
    {
        var context = new FileContext(FolderOf(path)) { Variable = Environment.GetEnvironmentVariable, Key = key };
        Parsed<T> parsed = ConfigFile.Read(File.ReadAllBytes(path), path, (text, file) => read(text, file, context));
        return parsed.Value ?? throw new FormatException(
            string.Join('\n', parsed.Errors.Select(error => $"{error.Code}  {error.Message} {error.Fix}")));
    }
}
