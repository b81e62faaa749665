using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>What a file can refer to. References are resolved by who reads it, never by a member.</summary>
/// <param name="Folder">The file's own: relative paths start there.</param>
internal sealed record FileContext(string Folder = ".")
{
    /// <summary>An environment variable; null if it is not set.</summary>
    public Func<string, string?> Variable { get; init; } = _ => null;

    /// <summary>For passwords that dmctl has encrypted.</summary>
    public SecretKey? Key { get; init; }

    /// <summary>Whether the text came over the network: its author may not read the files of this process.</summary>
    public bool IsRemote { get; init; }

    /// <inheritdoc cref="SecretReferences.ReadFile"/>
    public string ReadText(string path) => IsRemote
        ? throw new IOException("The API reads no files.")
        : SecretReferences.ReadFile(path, Folder, Limits.NamedFileLength);
}
