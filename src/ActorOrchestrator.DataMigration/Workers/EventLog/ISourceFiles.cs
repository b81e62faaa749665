using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Workers.EventLog;

/// <summary>Files of event logs and copies of dumps: real ones, or memory for tests and simulations.</summary>
/// <remarks>What it cannot do is an <see cref="IOException"/>.</remarks>
internal interface ISourceFiles
{
    /// <summary>Names of the files in a folder, by ordinal; none if there is no folder.</summary>
    ImmutableArray<string> List(string folder);

    /// <returns>Bytes of the file; -1 if there is none.</returns>
    long Length(string path);

    /// <summary>Reads from a position on.</summary>
    /// <returns>How many bytes; 0 at the end.</returns>
    int Read(string path, long offset, Span<byte> to);

    /// <summary>The text of a whole file, which is small.</summary>
    /// <exception cref="RunnerException">AO-WRK-4212: it is no text.</exception>
    string ReadText(string path)
    {
        byte[] bytes = new byte[Length(path)];
        return FileText.Of(bytes.AsSpan(0, Read(path, 0, bytes))) ?? throw new RunnerException(
            "AO-WRK-4212", $"{path} {FileText.Problem} {FileText.Fix} Then run ao dm task resume <task>.");
    }

    /// <summary>Writes at a position; what was behind it is gone. Folders are made.</summary>
    void Write(string path, long offset, ReadOnlySpan<byte> bytes);

    /// <summary>Deletes a file, or a folder with all that is in it, if there is one.</summary>
    void Delete(string path);

    /// <summary>When a file was written last.</summary>
    DateTimeOffset WrittenAt(string path);

    /// <summary>Bytes that are free on the disk of a folder that exists.</summary>
    /// <returns>The largest number if the system does not tell.</returns>
    long FreeSpace(string folder);
}
