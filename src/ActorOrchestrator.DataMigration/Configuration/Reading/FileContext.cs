namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>What a file can refer to. References are resolved by who reads it, never by a member.</summary>
/// <param name="Folder">The file's own: relative paths start there.</param>
internal sealed record FileContext(string Folder = ".")
{
    /// <summary>An environment variable; null if it is not set.</summary>
    public Func<string, string?> Variable { get; init; } = _ => null;

    /// <summary>For passwords that dmctl has encrypted.</summary>
    public SecretKey? Key { get; init; }

    /// <summary>Reads a password, a key or certificates.</summary>
    /// <exception cref="IOException">It is missing, forbidden or too large.</exception>
    public string ReadText(string path)
    {
        try
        {
            using var reader = new StreamReader(Path.GetFullPath(path, Path.GetFullPath(Folder)));
            char[] text = new char[Limits.NamedFileLength + 1];
            return reader.ReadBlock(text) is var length and <= Limits.NamedFileLength
                ? new string(text, 0, length)
                : throw new IOException($"It has more than {Limits.NamedFileLength} characters.");
        }
        catch (Exception failure) when (failure is UnauthorizedAccessException or ArgumentException)
        {
            throw new IOException(failure.Message, failure);
        }
    }
}
