using System.IO.Compression;
using System.Text;
using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Tests.Storage;

namespace ActorOrchestrator.EtcdServer.Tests.Bolt;

/// <summary>Files of etcd as bytes, and the way from them to a data folder and back.</summary>
internal static class BoltFiles
{
    public const int PageBytes = 4096;

    /// <summary>A file that real etcd wrote; the README beside it says what is in it.</summary>
    public static byte[] Real(string name)
    {
        using var packed = new GZipStream(
            File.OpenRead(Path.Combine(AppContext.BaseDirectory, "testdata", "bolt", $"{name}.db.gz")),
            CompressionMode.Decompress);
        using var bytes = new MemoryStream();
        packed.CopyTo(bytes);
        return bytes.ToArray();
    }

    public static IDiskFile Open(byte[] bytes)
    {
        IDiskFile file = new MemoryDisk().Create("/file");
        file.Write(bytes, 0);
        return file;
    }

    public static BoltReader Read(byte[] bytes) => new(Open(bytes), "etcd.db");

    public static EtcdImport Check(byte[] bytes) => new(Open(bytes), "etcd.db", CancellationToken.None);

    public static BoltItem Item(string key, string value) =>
        new(Encoding.ASCII.GetBytes(key), Encoding.ASCII.GetBytes(value));

    public static byte[] Write(params IEnumerable<(string Name, IEnumerable<BoltItem> Items)> buckets) =>
        BytesOf(new BoltWriter(buckets));

    /// <summary>The same content, with other items in one bucket.</summary>
    public static byte[] With(byte[] bytes, string bucket, params BoltItem[] items)
    {
        BoltReader reader = Read(bytes);
        string[] all = ["key", "meta", "lease", "auth", "authUsers", "authRoles"];
        return Write(all.Select(name =>
            (name, name.Equals(bucket, StringComparison.Ordinal) ? items : reader.Items(name))));
    }

    /// <summary>The items of a bucket, as hexadecimal text.</summary>
    public static string[] Texts(IEnumerable<BoltItem> items) =>
        [.. items.Select(item => $"{Convert.ToHexString(item.Key.Span)}={Convert.ToHexString(item.Value.Span)}")];

    /// <summary>A disk that a simulated server starts on.</summary>
    public static SimDisk Import(byte[] bytes) => Import(Check(bytes).Content);

    public static SimDisk Import(StoreContent content)
    {
        var disk = new SimDisk();
        Member member = new() { ID = Folders.Identity.MemberId, Name = "sim", PeerURLs = { "http://sim:2380" } };
        SnapshotImport.Create(disk, Folders.Path, Folders.Identity, [member], content);
        return disk;
    }

    /// <summary>The backup that a server hands out now.</summary>
    public static async Task<byte[]> SaveAsync(IEtcdClient client)
    {
        using var file = new MemoryStream();
        await foreach (SnapshotResponse part in client.Maintenance.SnapshotAsync())
        {
            part.Blob.WriteTo(file);
        }

        return file.ToArray();
    }

    public static byte[] BytesOf(BoltWriter writer)
    {
        using var file = new MemoryStream();
        foreach (ReadOnlyMemory<byte> part in writer.Parts())
        {
            file.Write(part.Span);
        }

        return file.ToArray();
    }
}
