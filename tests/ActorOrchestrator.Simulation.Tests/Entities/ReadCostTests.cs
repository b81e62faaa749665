using System.Globalization;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: etcd walks a small multiple of the keys that a listing or the reminders need.
/// Method: the counts in the answers of a simulated etcd, which are the keys that it has walked.
/// </summary>
public sealed class ReadCostTests
{
    private const int Keys = 2_000;

    [Theory]
    [InlineData("e{0:D7}")]
    [InlineData("{0}")]
    [InlineData("ü/{1:x8}{1:x8}")]
    public async Task Pages_have_each_id_once_and_do_not_walk_all_later_ones(string format)
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        string[] ids = [.. Enumerable.Range(0, Keys).Select(
            i => string.Format(CultureInfo.InvariantCulture, format, i, unchecked(i * 1_640_531_527)))];
        await Task.WhenAll(test.CallTogether(ids.Select(id => (id, (object)new Append("x")))));
        int before = test.Cluster.Etcd.History.Calls.Length;

        List<string> listed = [];
        while (test.Run(client => client.ListPageAsync(limit: 10, listed.LastOrDefault())) is [_, ..] page)
        {
            Assert.True(page.Length == 10 || listed.Count + page.Length == Keys);
            listed.AddRange(page);
        }

        Assert.Equal(ids.Order(StringComparer.Ordinal), listed.Order(StringComparer.Ordinal));
        Assert.InRange(WalkedSince(test, before, "entity/state/"), Keys, 25 * Keys); // All later ones are 100 times.
    }

    [Theory]
    [InlineData(0)]
    [InlineData(50)]
    public async Task Reminders_fire_once_and_their_reads_do_not_walk_all_later_ones(int millisecondsApart)
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        DateTimeOffset due = test.Now.AddSeconds(20);
        int fired = 0;
        test.OnAwait = (_, _) => Task.FromResult(++fired);
        test.OnAppend = (entity, _) =>
            entity.Schedule("r", new AppendLater("due"), due = due.AddMilliseconds(millisecondsApart));
        await Task.WhenAll(test.CallTogether(Enumerable.Range(0, Keys).Select(i => ($"{i}", (object)new Append("x")))));
        int before = test.Cluster.Etcd.History.Calls.Length;

        await test.Cluster.AdvanceAsync(due.AddSeconds(5) - test.Now);

        Assert.Equal(Keys, fired);
        Assert.InRange(WalkedSince(test, before, "entity/due/"), Keys, 12 * Keys); // All later ones are 25 times.
    }

    private static long WalkedSince(EntityCluster test, int firstCall, string folder) =>
        test.Cluster.Etcd.History.Calls.Skip(firstCall)
            .SelectMany(call => call.Response switch
            {
                RangeResponse range => [range],
                TxnResponse txn => txn.Responses.Select(one => one.ResponseRange).OfType<RangeResponse>(),
                _ => [],
            })
            .Where(range => range.Kvs.Any(first => first.Key.ToStringUtf8().Contains(folder, StringComparison.Ordinal)))
            .Sum(range => range.Count);
}
