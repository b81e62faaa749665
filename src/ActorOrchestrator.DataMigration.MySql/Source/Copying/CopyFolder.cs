using System.Globalization;
using System.IO.Hashing;
using System.Text;
using System.Text.Json;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>The files of a copy on the worker. What the manifest lists has reached the disk before it.</summary>
internal sealed class CopyFolder(SourceScope scope, string path, Func<Stream, Stream>? wrap, DiskFlush flush)
{
    private const string Name = "ao-mysql-copy";

    private string ManifestPath => Path.Combine(path, "manifest");

    public static bool IsDiskFailure(Exception failure) => failure is IOException or UnauthorizedAccessException;

    /// <summary>Runs a call on the files, so that its failure is not taken for one of the network.</summary>
    /// <exception cref="RunnerException">AO-SRC-4632.</exception>
    public T OnDisk<T>(Func<T> call)
    {
        try
        {
            return call();
        }
        catch (Exception failure) when (IsDiskFailure(failure))
        {
            throw new RunnerException(
                "AO-SRC-4632",
                $"The worker cannot keep the full copy in {path}: {failure.Message.TrimEnd('.')}. Free space on that "
                + $"disk or fix the folder's permissions, and {scope.Resume}",
                cause: failure)
            {
                IsWorkerSpecific = true,
            };
        }
    }

    public void OnDisk(Action call) => OnDisk(() =>
    {
        call();
        return true;
    });

    public RunnerException Damaged(string problem) => new(
        "AO-SRC-4633",
        $"The full copy in {path} cannot be read: {problem}. Check the disk, delete that folder, and {scope.Resume}")
    {
        IsWorkerSpecific = true,
    };

    /// <summary>Only the worker's account may read the rows.</summary>
    public void Create() => OnDisk(() => flush.CreateFolder(path, isPrivate: true));

    public BlockWriter Write(int number) => OnDisk(() =>
    {
        FileStream file = CreateFile(RowsPath(number));
        return new BlockWriter(this, number, file, wrap?.Invoke(file) ?? file);
    });

    public void Flush(FileStream file) => OnDisk(() => flush.File(file));

    public FileStream Read(int number) => File.Exists(RowsPath(number))
        ? new FileStream(RowsPath(number), FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0)
        : throw Damaged("a file is missing");

    public void WriteManifest(CopyManifest manifest) => OnDisk(() =>
    {
        string json = JsonSerializer.Serialize(manifest, CopyJson.Default.CopyManifest);
        using (FileStream file = CreateFile($"{ManifestPath}.new"))
        {
            file.Write(Encoding.UTF8.GetBytes($"{Head(CopyManifest.NewestFormat, json)}\n{json}"));
            flush.File(file);
        }

        // The names of the rows' files must not reach the disk later than the name that vouches for them.
        flush.Folder(path);
        File.Move($"{ManifestPath}.new", ManifestPath, overwrite: true);
        flush.Folder(path);
    });

    public CopyManifest? ReadManifest()
    {
        if (!File.Exists(ManifestPath))
        {
            return null;
        }

        string[] parts = OnDisk(() => File.ReadAllText(ManifestPath)).Split('\n', 2);
        int format = parts[0].Split(' ') is [Name, "1" or "2", ..] words
            ? int.Parse(words[1], CultureInfo.InvariantCulture)
            : throw Damaged("it is not in format 1 or 2, so a newer version may have written it");
        return parts is [var head, var json] && head.Equals(Head(format, json), StringComparison.Ordinal)
            ? JsonSerializer.Deserialize(json, CopyJson.Default.CopyManifest)! with { Format = format }
            : throw Damaged("the manifest has a wrong checksum");
    }

    public void Delete() => OnDisk(() =>
    {
        if (Directory.Exists(path))
        {
            File.Delete(ManifestPath);
            Directory.Delete(path, recursive: true);
        }
    });

    private static FileStream CreateFile(string name) =>
        new(name, FileMode.Create, FileAccess.Write, FileShare.Read, bufferSize: 0);

    private static string Head(int format, string json) =>
        $"{Name} {format} {Convert.ToHexStringLower(XxHash3.Hash(Encoding.UTF8.GetBytes(json)))}";

    private string RowsPath(int number) =>
        Path.Combine(path, string.Create(CultureInfo.InvariantCulture, $"{number}.rows"));
}
