using System.Security.Cryptography;
using ActorOrchestrator.EtcdServer.Bolt;
using static ActorOrchestrator.EtcdServer.Tests.Bolt.BoltFiles;

namespace ActorOrchestrator.EtcdServer.Tests.Bolt;

/// <summary>
/// Goal: a written file holds what it was given, in trees that bbolt can change.
/// Method: it is read again, by the reader that files of real etcd have proved, and page by page.
/// </summary>
public sealed class BoltWriterTests
{
    [Theory]
    [InlineData(0, 8, 0)]
    [InlineData(3, 8, 10)]
    [InlineData(30, 8, 100)]
    [InlineData(5, 8, 4_056)]
    [InlineData(5, 8, 4_057)]
    [InlineData(3, 8, 1_500_000)]
    [InlineData(30_000, 40, 400)]
    [InlineData(40, 5_000, 1)]
    public void Items_are_read_as_they_were_written(int count, int keyBytes, int valueBytes)
    {
        BoltItem[] items = Items(count, keyBytes, valueBytes);

        BoltReader reader = Read(Write(("z", items), ("a", [Item("small", "one")])));

        Assert.Equal(Texts(items), Texts(reader.Items("z")), StringComparer.Ordinal);
        Assert.Equal("one"u8.ToArray(), reader.Find("a", "small"u8));
    }

    [Fact]
    public void Each_page_is_used_once_and_each_branch_has_two_children_or_more()
    {
        // Four keys fill a leaf or a branch, so this passes the borders of four levels.
        for (int count = 2; count <= 200; count++)
        {
            byte[] file = Write(("b", Items(count, 1_000, 0)));

            List<BoltPage> pages = [];
            for (long id = 2; id < file.Length / PageBytes; id += 1 + pages[^1].Overflow)
            {
                pages.Add(BoltPage.Read(file.AsSpan((int)id * PageBytes)));
            }

            BoltPage[] branches = [.. pages.Where(page => page.Kind is BoltPageKind.Branch)];
            Assert.All(branches, branch => Assert.True(branch.Count >= 2, $"{count} items: {branch}"));

            // No branch leads to the root of the bucket, to the list of buckets and to the list of free pages.
            Assert.Equal(pages.Count - 3, branches.Sum(branch => branch.Count));
        }
    }

    [Fact]
    public void A_small_bucket_needs_no_page_and_the_file_ends_with_its_digest()
    {
        byte[] file = Write(("a", [Item("k", "v")]), ("b", []));

        Assert.Equal((4 * PageBytes) + 32, file.Length);
        Assert.Equal(SHA256.HashData(file[..^32]), file[^32..]);
    }

    private static BoltItem[] Items(int count, int keyBytes, int valueBytes) =>
    [
        .. Enumerable.Range(0, count)
            .Select(i => Item($"{i:d8}".PadRight(keyBytes, 'k'), new string((char)('a' + (i % 26)), valueBytes))),
    ];
}
