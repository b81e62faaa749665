using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary>The file that an export becomes: complete or absent, and readable by its owner only.</summary>
internal static class ExportFile
{
    /// <summary>Refuses a name that is taken.</summary>
    /// <exception cref="ServerException">AO-RFT-6023.</exception>
    public static void EnsureAbsent(string path)
    {
        if (Path.Exists(path))
        {
            throw new ServerException("AO-RFT-6023", $"It is {path}.");
        }
    }

    /// <summary>Writes it. It gets its name when it is on the disk.</summary>
    /// <exception cref="ServerException">AO-RFT-6026: it cannot be written.</exception>
    public static void Write(BoltWriter export, string path)
    {
        string unfinished = $"{path}.{Path.GetFileNameWithoutExtension(Path.GetRandomFileName())}.part";
        try
        {
            using (IDiskFile target = Create(unfinished))
            {
                long offset = 0;
                foreach (ReadOnlyMemory<byte> part in export.Parts())
                {
                    target.Write(part.Span, offset);
                    offset += part.Length;
                }

                target.Flush();
            }

            File.Move(unfinished, path, overwrite: false);
            unfinished = path;
            FileDisk.Flush.NameOf(path);
            unfinished = "";
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw new ServerException("AO-RFT-6026", failed.Message, failed);
        }
        finally
        {
            if (File.Exists(unfinished))
            {
                File.Delete(unfinished);
            }
        }
    }

    private static IDiskFile Create(string path)
    {
        new FileStream(path, SnapshotFile.ForOwner()).Dispose();
        return new FileDisk().Open(path, FileAccess.ReadWrite)
            ?? throw new FileNotFoundException($"{path} has disappeared.");
    }
}
