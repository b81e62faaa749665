namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>The first bytes of each file in a data folder: what it is, and in which version.</summary>
internal static class FileStart
{
    /// <summary>How many they are.</summary>
    public const int Bytes = 16;

    private const int NameBytes = 8;
    private const byte Version = 1;

    /// <summary>Of a file of the log.</summary>
    public static ReadOnlySpan<byte> Wal => "AOWAL1"u8;

    /// <summary>Of a snapshot.</summary>
    public static ReadOnlySpan<byte> Snapshot => "AOSNAP1"u8;

    /// <summary>Writes them.</summary>
    public static void Write(Span<byte> output, ReadOnlySpan<byte> name)
    {
        output[..Bytes].Clear();
        name.CopyTo(output);
        output[NameBytes] = Version;
    }

    /// <summary>Refuses a file of another kind, and one whose version is newer.</summary>
    public static void Check(string path, ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> name)
    {
        Span<byte> expected = stackalloc byte[Bytes];
        Write(expected, name);
        if (bytes.Length >= Bytes && bytes.StartsWith(expected[..NameBytes]) && bytes[NameBytes] > Version)
        {
            throw new ServerException(
                StorageErrors.NewerFormat,
                $"{path} has version {bytes[NameBytes]}; this server supports up to {Version}.");
        }

        if (!bytes.StartsWith(expected))
        {
            throw StorageErrors.Damaged(path, 0,
                $"it does not begin with {System.Text.Encoding.ASCII.GetString(name)}.");
        }
    }
}
