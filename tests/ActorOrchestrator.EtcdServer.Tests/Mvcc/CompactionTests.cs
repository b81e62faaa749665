using System.Buffers;
using ActorOrchestrator.EtcdServer.Mvcc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Tests.Mvcc;

/// <summary>
/// Goal: compaction takes nothing that somebody may still ask for, and everything else (M7).
/// Method: small histories by hand. That reads and hashes stay right is shown beside etcd's answers.
/// </summary>
public sealed class CompactionTests
{
    private static readonly ByteString Zero = ByteString.CopyFrom(0);

    private readonly MvccStore _store = new(new TestLeases());

    // etcd#18089, #19179
    [Fact]
    public void A_deletion_exactly_at_the_compact_revision_is_still_told_and_goes_with_the_next_compaction()
    {
        Put("a", "1");
        Delete("a");
        Put("b", "1");

        Compact(3);
        Assert.Equal("DELETE PUT", ChangesFrom(3));
        Assert.Equal(1, _store.View.Range(new RangeRequest { Key = Zero, RangeEnd = Zero }).Count);

        Compact(4);
        Assert.Equal("PUT", ChangesFrom(3));
        Assert.Null(_store.View.Range(Get("a", revision: 4)).Kvs.FirstOrDefault());
    }

    [Fact]
    public void It_gives_back_the_memory_of_what_was_replaced()
    {
        Put("a", "1");
        long one = _store.Publish().SizeBytes;
        for (int i = 0; i < 10_000; i++)
        {
            Put("a", "2");
        }

        Compact(_store.Revision);

        // The revision takes a byte more now.
        Assert.InRange(_store.View.SizeBytes, one, one + 4);
    }

    [Fact]
    public void It_waits_for_who_writes_a_snapshot_and_writes_do_not()
    {
        Put("a", "1");
        Put("a", "2");
        Put("a", "3");
        _store.ScheduleCompaction(2);
        StoreImage image = _store.Publish().OpenImage();
        _store.ScheduleCompaction(4);

        Assert.False(_store.CompactSome(changesMax: 10));
        Put("a", "4");
        Assert.Equal([2L, 3L, 4L], image.Records().Select(record => record.Main));
        image.Dispose();
        Assert.True(_store.CompactSome(changesMax: 10));
        Assert.False(_store.IsCompacting);
    }

    [Fact]
    public void A_view_from_before_it_still_has_its_changes_and_refuses_only_what_is_compacted()
    {
        Put("a", "1");
        Put("a", "2");
        Put("a", "3");
        StoreView before = _store.Publish();

        Compact(3);

        Assert.Equal(3, Sent.Changes(before, 2).Count);
        Assert.Equal("3", Value(before.Range(Get("a"))));
        Assert.Equal("2", Value(before.Range(Get("a", revision: 3))));
        RefusedException refusal = Assert.Throws<RefusedException>(() => before.Range(Get("a", revision: 2)));
        Assert.Equal(EtcdErrorTexts.Compacted, refusal.Error);
    }

    [Fact]
    public void Changes_can_be_read_over_the_ends_of_blocks()
    {
        for (int i = 0; i < 10_000; i++)
        {
            Put($"{i % 7}", "v");
        }

        Compact(5_000);

        Assert.Equal(
            Enumerable.Range(5_000, 5_002).Select(revision => (long)revision),
            Sent.Changes(_store.View, 0).Select(change => change.Main));
        Assert.Equal(9_000, Sent.Changes(_store.View, 9_000)[0].Main);
        Assert.True(_store.View.ReadAt(_store.View.PositionOf(20_000)).IsEmpty);
    }

    [Fact]
    public void A_record_is_read_from_a_snapshot_only_when_it_is_there_as_a_whole()
    {
        var file = new ArrayBufferWriter<byte>();
        Record.Put("key"u8, new byte[300], main: 5, sub: 2, created: 4, version: 2, lease: -7).WriteTo(file);

        Assert.All(Enumerable.Range(1, file.WrittenCount - 1), length =>
            Assert.Throws<InvalidDataException>(() => Record.ReadAll(file.WrittenSpan[..length])));
        Record read = Assert.Single(Record.ReadAll(file.WrittenSpan));
        Assert.Equal("5.2 PUT (3 B)", read.ToString());
        Assert.Equal((4, 2, -7, 300), (read.Created, read.Version, read.Lease, read.Value.Length));
    }

    [Fact]
    public void A_large_record_keeps_its_content_when_it_is_unpinned()
    {
        byte[] value = new byte[10_000];
        new Random(1).NextBytes(value);
        var record = Record.Put("key"u8, value, main: 5, sub: 0, created: 4, version: 2, lease: 7);
        ReadOnlyMemory<byte> before = record.Encoded;

        record.Unpin();

        Assert.False(before.Span.Overlaps(record.Encoded.Span));
        Assert.Equal(before.ToArray(), record.Encoded.ToArray());
        Assert.Equal(value, record.Value.ToArray());
    }

    private static RangeRequest Get(string key, long revision = 0) =>
        new() { Key = ByteString.CopyFromUtf8(key), Revision = revision };

    private static string Value(RangeResponse answer) => Assert.Single(answer.Kvs).Value.ToStringUtf8();

    private void Put(string key, string value) => _store.Put(
        new PutRequest { Key = ByteString.CopyFromUtf8(key), Value = ByteString.CopyFromUtf8(value) });

    private void Delete(string key) => _store.DeleteRange(
        new DeleteRangeRequest { Key = ByteString.CopyFromUtf8(key) });

    private void Compact(long revision)
    {
        _store.ScheduleCompaction(revision);
        while (_store.CompactSome(changesMax: 100))
        {
        }

        _store.Publish();
    }

    private string ChangesFrom(long revision) => string.Join(
        ' ', Sent.Changes(_store.View, revision).Select(change => change.IsTombstone ? "DELETE" : "PUT"));
}
