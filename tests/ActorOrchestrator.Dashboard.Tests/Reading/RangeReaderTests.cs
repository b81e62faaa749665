using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Testing.Model;
using Google.Protobuf;

namespace ActorOrchestrator.Dashboard.Tests.Reading;

/// <summary>
/// Goal: a page that is refreshed has the current keys, and etcd does not walk the whole range for it.
/// Method: the counts in the answers of a simulated etcd, which are the keys that it has walked.
/// </summary>
public sealed class RangeReaderTests
{
    private readonly ModelEtcd _model = new(new ModelEtcdOptions());

    [Fact]
    public void A_refresh_walks_only_its_page_and_the_count_of_a_large_range_is_at_most_30_seconds_old() =>
        Run(keys: 1_200, async (etcd, read) =>
        {
            Assert.Equal("0000 0001 of 1200, walked 1200", await read());
            Assert.Equal("0000 0001 of 1200, walked 2", await read());

            await etcd.PutAsync("/k/0000a", "");
            Assert.Equal("0000 0000a of 1200, walked 3", await read());

            await Task.Delay(TimeSpan.FromSeconds(30), _model.Time);
            Assert.Equal("0000 0000a of 1201, walked 1201", await read());

            await Txn.Of([Op.Delete(KeyRange.Prefix("/k/000"))]).CommitAsync(etcd);
            Assert.Equal("0010 0011 of 1190, walked 1190", await read());
        });

    [Fact]
    public void The_count_of_a_small_range_is_exact() => Run(keys: 5, async (etcd, read) =>
    {
        await read();
        await etcd.PutAsync("/k/z", "");
        Assert.Equal("0000 0001 of 6, walked 6", await read());
    });

    private void Run(int keys, Func<IEtcdKv, Func<Task<string>>, Task> test) => _model.Time.Run(async () =>
    {
        await using IEtcdClient etcd = _model.CreateClient("dashboard");
        foreach (int[] some in Enumerable.Range(0, keys).Chunk(100))
        {
            await Txn.Of([.. some.Select(number => Op.Put($"/k/{number:D4}", ""))]).CommitAsync(etcd.Kv);
        }

        var reader = new RangeReader(_model.Time);
        await test(etcd.Kv, () => ReadAsync(reader, etcd.Kv));
    });

    private async Task<string> ReadAsync(RangeReader reader, IEtcdKv etcd)
    {
        int before = _model.History.Calls.Length;
        var all = KeyRange.Prefix(ByteString.CopyFromUtf8("/k/"));
        RangeResponse page =
            await reader.FirstAsync(etcd, all.Key, all.End, limit: 2, revision: 0, CancellationToken.None);
        long walked = _model.History.Calls.Skip(before).Sum(call => ((RangeResponse)call.Response!).Count);
        IEnumerable<string> names = page.Kvs.Select(key => key.Key.ToStringUtf8()["/k/".Length..]);
        return $"{string.Join(' ', names)} of {page.Count}, walked {walked}";
    }
}
