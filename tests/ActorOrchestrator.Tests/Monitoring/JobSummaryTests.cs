using System.IO.Compression;
using System.Security.Cryptography;
using ActorOrchestrator.Monitoring;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>
/// Goal: what monitoring reads does not grow with the jobs, and nobody takes an outdated summary for current.
/// Method: a leader and a reader poll keys that are written by hand; the keys in etcd's responses are counted.
/// </summary>
public sealed class JobSummaryTests : StoredJobsTest
{
    private const string SummaryKey = $"{Jobs}summary";
    private const int Many = JobSummary.MaxRows + 1;

    [Fact]
    public void A_change_costs_the_leader_and_a_new_reader_only_the_summary_key() => Run(async () =>
    {
        await PublishManyAsync();
        await AddEntryAsync("k/1200", "d/1-1");

        Assert.Equal((1, 1), await KeysOfAsync(() => ReadAsync(afterSeconds: 60)));
        Assert.Equal((1, 1), await KeysOfAsync(async () =>
        {
            JobSummary summary = await LookAsync();
            JobPage page = await Reader.FindAsync(summary, filter: null, 0, 200, CancellationToken.None);
            Assert.Equal(["Error k/1200 AO-JOB-0332"], AlertsOf(summary.ReportAt(Now)));
            Assert.Equal((Many, Many), (summary.Members["n1"], summary.Holders[InboxEntryState.Reminder]));
            Assert.Equal((Many, "1200", 1), (page.Matches, page.Rows[0].Job.Id, page.Rows[0].Inbox!.DeadLetters));
        }));
        Assert.Equal(0, Assert.Single(await StoredAsync()).Lease);
    });

    [Fact]
    public void Neither_time_nor_a_save_causes_a_write_or_a_read_of_the_summary() => Run(async () =>
    {
        await PublishManyAsync();
        await AddCommandAsync("k/1000");
        await ReadAsync();
        await LookAsync();
        await Client.Kv.PutAsync($"{Jobs}report/k/1000", $$"""{"savedAt":"{{Now:O}}"}""");
        long revision = Model.Revision;

        await ReadAsync(afterSeconds: 100);

        Assert.Equal(revision, Model.Revision);
        Assert.Equal((0, 0), await KeysOfAsync(LookAsync));
        Assert.Equal(100, (int)(await LookAsync()).ReportAt(Now).Inboxes.Single().OldestAge.TotalSeconds);
    });

    [Fact]
    public void A_small_cluster_has_no_summary_and_its_reader_sees_a_change_before_the_leader() => Run(async () =>
    {
        await AddJobAsync("k/a");
        await ReadAsync();
        await LookAsync();
        await AddJobAsync("k/b");

        Assert.Equal((0, 0), await KeysOfAsync(async () => Assert.Equal(2, (await LookAsync()).Count)));
        Assert.Empty(await StoredAsync());
    });

    [Fact]
    public void After_its_term_a_summary_is_neither_used_nor_written() => Run(async () =>
    {
        await PublishManyAsync();
        await LookAsync();
        await Client.Kv.DeleteAsync(LeaderKey);
        await Client.Kv.PutAsync(LeaderKey, "");
        await AddJobAsync("k/new");

        Assert.Equal(Many + 1, (await LookAsync()).Count);
        await ReadAsync();
        Assert.Equal(1, Assert.Single(await StoredAsync()).Version);
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_damaged_or_newer_summary_is_ignored_and_replaced(bool isNewer) => Run(async () =>
    {
        await PublishManyAsync();
        ByteString current = (await StoredAsync())[0].Value;
        ByteString value = isNewer ? WithVersion2(current) : ByteString.CopyFromUtf8("damaged");
        await Txn.Of(Op.Put(ByteString.CopyFromUtf8(SummaryKey), value)).CommitAsync(Client.Kv);

        Assert.True((await KeysOfAsync(LookAsync)).Sent > Many);
        await ReadAsync();
        Assert.Equal(current, (await StoredAsync())[0].Value);
    });

    [Fact]
    public void A_summary_that_a_full_store_cannot_update_is_deleted() => Run(async () =>
    {
        await PublishManyAsync();
        Model.RaiseAlarm(AlarmType.Nospace);

        await ReadAsync();

        Assert.Contains("NOSPACE", Assert.Single((await LookAsync()).Alerts).Text, StringComparison.Ordinal);
    });

    [Fact]
    public void Rows_that_do_not_fit_are_left_out_of_the_summary_but_not_of_a_list() => Run(async () =>
    {
        await AddIdleJobsAsync(Many);
        for (int id = 1_000; id < 1_100; id++)
        {
            byte[] noise = HKDF.Expand(HashAlgorithmName.SHA256, new byte[32], 1_000, BitConverter.GetBytes(id));
            await Client.Kv.PutAsync($"{Jobs}report/k/{id}", $$"""{"error":"{{Convert.ToHexString(noise)}}"}""");
        }

        await ReadAsync();

        Assert.InRange(Assert.Single(await StoredAsync()).Value.Length, 1, StoredSummary.MaxBytes);
        JobPage page = await Reader.FindAsync(await LookAsync(), filter: null, 0, 200, CancellationToken.None);
        Assert.Equal(200, page.Rows.Length);
    });

    [Fact]
    public void Searches_share_one_read_of_all_jobs_which_is_dropped_when_nobody_searches() => Run(async () =>
    {
        await PublishManyAsync();
        await SearchAsync();

        Assert.Equal((0, 0), await KeysOfAsync(SearchAsync));
        await ReadAsync(afterSeconds: 301);
        Assert.Equal(3 * Many, (await KeysOfAsync(SearchAsync)).Sent);

        async Task SearchAsync()
        {
            JobPage page = await Reader.FindAsync(
                await LookAsync(), row => row.Job.Id.EndsWith('0'), offset: 19, limit: 5, CancellationToken.None);
            Assert.Equal((21, "1190 1200"), (page.Matches, string.Join(' ', page.Rows.Select(row => row.Job.Id))));
        }
    });

    [Fact]
    public void Changes_that_were_compacted_during_an_outage_are_not_missed() => Run(async () =>
    {
        await AddJobAsync("k/a");
        await ReadAsync();
        Model.Disconnect("monitor");
        await AddJobAsync("k/b");
        Model.CompactAsAnotherClient();
        await Assert.ThrowsAsync<EtcdException>(() => ReadAsync(afterSeconds: 60));
        Model.Reconnect("monitor");

        Assert.Equal(2, (await ReadAsync(afterSeconds: 60)).Jobs.Sum(tally => tally.Count));
    });

    [Fact]
    public void Jobs_that_a_restore_has_removed_are_forgotten() => Run(async () =>
    {
        await AddJobAsync("k/a");
        long backup = Model.Revision;
        await AddJobAsync("k/b");
        await ReadAsync();
        Model.RestoreBackup(backup);

        Assert.Equal(1, (await ReadAsync(afterSeconds: 5)).Jobs.Sum(tally => tally.Count));
    });

    private static ByteString WithVersion2(ByteString value)
    {
        using var bytes = new MemoryStream();
        using (var json = new GZipStream(bytes, CompressionMode.Compress))
        {
            StoredSummary newer = StoredSummary.Decode(value) with { Version = 2 };
            System.Text.Json.JsonSerializer.Serialize(json, newer, SummaryJson.Default.StoredSummary);
        }

        return ByteString.CopyFrom(bytes.ToArray());
    }

    private async Task PublishManyAsync()
    {
        await AddIdleJobsAsync(Many);
        await ReadAsync();
    }

    private async Task<IList<KeyValue>> StoredAsync() => (await Client.Kv.GetAsync(KeyRange.Single(SummaryKey))).Kvs;
}
