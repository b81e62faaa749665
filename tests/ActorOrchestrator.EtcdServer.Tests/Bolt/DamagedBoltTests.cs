using System.Buffers.Binary;
using ActorOrchestrator.EtcdServer.Bolt;
using Google.Protobuf;
using static ActorOrchestrator.EtcdServer.Tests.Bolt.BoltFiles;

namespace ActorOrchestrator.EtcdServer.Tests.Bolt;

/// <summary>
/// Goal: a file that cannot be right is refused with a code and a reason, never with a crash or an endless loop.
/// Method: a file of real etcd is changed in one place, and checked without its digest.
/// </summary>
public sealed class DamagedBoltTests
{
    private readonly byte[] _file = Real("etcd-3.5")[..^32];

    [Theory]
    [InlineData(0, "AO-RFT-6020", "does not begin like one")]
    [InlineData(40, "AO-RFT-6021", "first meta page")]
    [InlineData(PageBytes, "AO-RFT-6021", "second meta page")]
    [InlineData(18 * PageBytes, "AO-RFT-6021", "it has 18 of 19 pages")]
    public void A_truncated_file_is_refused(int bytes, string code, string reason) =>
        AssertRefused(_file[..bytes], reason, code);

    [Theory]
    [InlineData(0, "its page size is 0 bytes")]
    [InlineData(5_000, "its page size is 5000 bytes")]
    [InlineData(1 << 30, "its page size is 1073741824 bytes")]
    [InlineData(8_192, "its page size is not 8192 bytes")]
    public void A_wrong_page_size_is_refused(int pageBytes, string reason)
    {
        (BoltMeta.Read(_file)!.Value with { PageBytes = pageBytes }).Write(_file, 0);

        AssertRefused(_file, reason);
    }

    [Theory]
    [InlineData(0, "first meta page")]
    [InlineData(1, "second meta page")]
    public void A_meta_page_that_fails_its_checksum_is_refused(int page, string reason)
    {
        _file[(page * PageBytes) + 64] ^= 1;

        AssertRefused(_file, reason);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Of_two_meta_pages_the_newer_one_counts(int older)
    {
        BoltMeta meta = BoltMeta.Read(_file)!.Value;
        (meta with { Txn = 0, Root = 1_000 }).Write(_file.AsSpan(older * PageBytes), older);

        Assert.Equal(16, Check(_file).Revision);
    }

    [Fact]
    public void Pages_that_form_a_cycle_are_refused()
    {
        long branch = RootOfChanges();
        BinaryPrimitives.WriteInt64LittleEndian(Child(branch, 0), branch);

        AssertRefused(_file, $"it refers to page {branch} more than once");
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    [InlineData(19)]
    public void A_child_outside_the_file_is_refused(long page)
    {
        BinaryPrimitives.WriteInt64LittleEndian(Child(RootOfChanges(), 1), page);

        AssertRefused(_file, $"page {page}, which does not exist");
    }

    [Fact]
    public void Children_in_the_wrong_order_are_refused()
    {
        long branch = RootOfChanges();
        byte[] first = Child(branch, 0).ToArray();
        Child(branch, 1).CopyTo(Child(branch, 0));
        first.CopyTo(Child(branch, 1));

        AssertRefused(_file, "out of order");
    }

    [Fact]
    public void No_damaged_byte_causes_anything_but_a_refusal()
    {
        // Headers, elements and inline buckets are near the start of a page.
        var random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 2_000; round++)
        {
            byte[] file = [.. _file];
            file[(random.Next(19) * PageBytes) + random.Next(round % 2 == 0 ? 64 : 1_500)] ^= (byte)random.Next(1, 256);

            Exception? failure = Xunit.Record.Exception(() => Check(file));

            Assert.True(failure is null or ServerException { Code: "AO-RFT-6020" or "AO-RFT-6021" or "AO-RFT-6022" },
                $"Round {round}: {failure}");
            refused += failure is null ? 0 : 1;
        }

        Assert.InRange(refused, 200, 2_000);
    }

    [Fact]
    public void A_change_that_contradicts_its_revision_is_refused()
    {
        var pair = new KeyValue { Key = ByteString.CopyFrom(1), CreateRevision = 9, ModRevision = 9, Version = 1 };

        AssertRefused(
            With(_file, "key", new BoltItem(EtcdSchema.Revision(10), pair.ToByteArray())), "revision 10 is invalid");
    }

    [Fact]
    public void The_database_of_another_program_is_refused() =>
        AssertRefused(Write(("containers", [Item("a", "b")])), "another program", "AO-RFT-6020");

    [Fact]
    public void The_storage_version_of_etcd_3_7_is_the_last_one_known()
    {
        Assert.Equal(16, Check(With(_file, "meta", Item("storageVersion", "3.7.0"))).Revision);
        AssertRefused(With(_file, "meta", Item("storageVersion", "3.8.0")), "version 3.8.0", "AO-RFT-6022");
    }

    private static void AssertRefused(byte[] file, string reason, string code = "AO-RFT-6021")
    {
        ServerException refused = Assert.Throws<ServerException>(() => Check(file));
        Assert.Contains(reason, refused.Message, StringComparison.Ordinal);
        Assert.Equal(code, refused.Code);
    }

    private long RootOfChanges()
    {
        Span<byte> buckets = _file.AsSpan((int)BoltMeta.Read(_file)!.Value.Root * PageBytes, PageBytes);
        return BinaryPrimitives.ReadInt64LittleEndian(buckets[(buckets.IndexOf("key"u8) + 3)..]);
    }

    private Span<byte> Child(long branch, int child) => _file.AsSpan(((int)branch * PageBytes) + 24 + (16 * child), 8);
}
