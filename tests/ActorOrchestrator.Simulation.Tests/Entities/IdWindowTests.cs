using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: an id lasts for a day and its reply for ten minutes, at a few bytes for each id.
/// Method: an <see cref="EntityCluster"/> in virtual time, whose wall clock jumps.
/// </summary>
public sealed class IdWindowTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_id_outlasts_its_reply_and_its_owner_and_ends_after_a_day(bool isLocal)
    {
        await using EntityCluster test = await EntityCluster.StartAsync(members: 2);
        await test.WaitAsync(30);
        string entity = test.FindEntity(isLocal);
        test.Call(entity, "1", id: "x");

        await test.SkipAsync(9.4 * Minute);
        Assert.Equal(1, test.Call(entity, "1", id: "x"));
        await test.SkipAsync(5 * Minute);
        Assert.Equal("AO-JOB-0324", Assert.Throws<JobException>(() => test.Call(entity, "1", id: "x")).Code);
        await test.Cluster.KillAsync(test.Cluster.Members[isLocal ? 0 : 1]);
        await test.SkipAsync(TimeSpan.FromDays(1) - (17 * Minute));
        test.Cluster.Time.Run(() => test.Client.CallAsync(entity, new Append("1"), id: "x"));
        Assert.Equal("1", test.StateOf(entity));

        await test.SkipAsync(40 * Minute);
        Assert.Empty(KeysOfIds(test));
        Assert.Equal(2, test.Call(entity, "1", id: "x"));
    }

    [Fact]
    public async Task A_stored_call_keeps_no_key_of_its_own()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(members: 2);
        await test.WaitAsync(30);
        test.Call(test.FindEntity(isLocal: false), "1", id: "x");

        await test.WaitAsync(60);

        Assert.Contains("/recent/", Assert.Single(KeysOfIds(test)).Key.ToStringUtf8(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ids_without_replies_take_about_twelve_bytes_and_are_all_known_to_the_next_owner()
    {
        const int Ids = IdChunk.Capacity + 500;
        await using EntityCluster test = await EntityCluster.StartAsync();
        Assert.All(CallAll(), call => Assert.True(call.IsCompletedSuccessfully));

        await test.SkipAsync(15 * Minute);
        await test.Cluster.KillAsync(test.Cluster.Members[0]);
        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        await test.WaitAsync(30);

        Assert.InRange(KeysOfIds(test).Sum(key => key.CalculateSize()), 12 * Ids, 13 * Ids);
        Assert.All(
            CallAll(), call => Assert.Equal("AO-JOB-0324", (call.Exception?.InnerException as JobException)?.Code));

        List<Task<int>> CallAll()
        {
            List<Task<int>> calls = [];
            foreach (int[] some in Enumerable.Range(0, Ids).Chunk(500))
            {
                Task<int>[] begun = [.. some.Select(i => test.Begin($"{i % 10}", new Length(), $"{i}"))];
                test.Cluster.Time.RunUntil(() => Array.TrueForAll(begun, call => call.IsCompleted));
                calls.AddRange(begun);
            }

            return calls;
        }
    }

    [Fact]
    public async Task An_explicit_window_keeps_short_and_long_replies_for_all_of_it_and_no_longer()
    {
        await using EntityCluster test = await EntityCluster.StartAsync(o => o.DuplicateWindow = 120 * Minute);
        int runs = 0;
        test.OnActivated = entity => entity.Add<Fill, string>(
            fill => new(new string((char)('a' + runs++), fill.Length)), isAsynchronous: false);
        (string, string) first = (Call(1), Call(5_000));

        await test.SkipAsync(119 * Minute);
        Assert.Equal(first, (Call(1), Call(5_000)));
        await test.SkipAsync(20 * Minute);

        Assert.Empty(KeysOfIds(test));
        Assert.Equal("c", Call(1));

        string Call(int length) => test.Run(client => client.CallAsync<string>("a", new Fill(length), $"{length}"));
    }

    [Fact]
    public async Task A_call_that_has_failed_is_not_reported_as_applied_when_its_reply_has_expired()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.OnAppend = (_, _) => throw new FormatException();
        Assert.Throws<JobException>(() => test.Call("a", "1", id: "x"));
        test.OnAppend = (_, _) => { };

        await test.SkipAsync(15 * Minute);

        Assert.Equal(1, test.Call("a", "1", id: "x"));
    }

    [Fact]
    public async Task An_enqueued_command_is_ignored_when_it_is_repeated_after_an_hour()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Enqueue("a", new Append("1"), id: "x");
        await test.SkipAsync(60 * Minute);

        test.Enqueue("a", new Append("1"), id: "x");
        await test.WaitAsync(1);

        Assert.Equal(("1", 0), (test.StateOf("a"), test.InboxOf("a").Commands));
    }

    [Fact]
    public async Task A_repetition_that_waits_for_an_owner_beyond_the_window_is_still_recognized()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Call("a", "1", id: "x");
        test.Cluster.Time.Run(() => test.Jobs.PauseAsync(EntityCluster.Kind, "0"));
        await test.WaitAsync(5);
        Assert.Throws<JobException>(() => test.Call("a", "1", id: "x"));

        await test.SkipAsync(TimeSpan.FromDays(3));
        test.Cluster.Time.Run(() => test.Jobs.ResumeAsync(EntityCluster.Kind, "0"));
        await test.WaitAsync(30);

        Assert.Equal(("1", 0), (test.StateOf("a"), test.InboxOf("a").Commands));
    }

    [Fact]
    public async Task A_repetition_that_waits_behind_a_failing_command_is_answered_before_its_id_expires()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        bool isDown = true;
        test.OnAwait = (_, text) => text switch
        {
            "failing" when isDown => throw new TimeoutException(),
            _ => Task.Delay(TimeSpan.FromMilliseconds(500), test.Cluster.Time),
        };

        // Another process's commands arrive while the direct call with their id is running.
        _ = test.Begin("a", new AppendLater("1"), id: "x");
        await test.WaitAsync(0.1);
        Store("failing", id: null);
        Store("1", id: "x");
        await test.WaitAsync(5);
        await test.SkipAsync(TimeSpan.FromDays(2));
        isDown = false;
        await test.SkipAsync(15 * Minute);

        Assert.Equal("1 failing", test.StateOf("a"));

        void Store(string text, string? id)
        {
            OrchestratorSetting setting = test.Cluster.Members[0].Process.Setting;
            Envelope command = setting.Envelopes.Pack(setting.Options.Jobs[0], "a", new AppendLater(text));
            OutgoingMessage message = setting.Encoder.Command(command, id, test.Now, span: null);
            test.Cluster.Time.Run(() => setting.Entities.Store.SendAsync(message, new(), revived: null, default));
        }
    }

    [Fact]
    public async Task An_id_of_0_5_0_gets_its_reply()
    {
        const string Stamp = "08ded0000000000000000007-1";
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Put("seen/logs/%*/a/x", $"c/{EntityHash.Of("a"):x16}/{Stamp}");
        test.Put($"entity/reply/00000007/{Stamp}", "+41\nAppend");

        Assert.Equal((41, ""), (test.Call("a", "1", id: "x"), test.StateOf("a")));
    }

    [Fact]
    public async Task A_damaged_page_stops_its_partition_and_is_named()
    {
        await using EntityCluster test = await EntityCluster.StartAsync();
        test.Put("entity/recent/logs/0/00ffffffff/00000000", "short");
        await test.Cluster.StopAsync(test.Cluster.Members[0]);
        await test.Cluster.RestartAsync(test.Cluster.Members[0]);

        Assert.Throws<JobException>(() => test.Call("a", "1"));

        JobStatus? partition = test.Cluster.Time.Run(() => test.Jobs.GetStatusAsync(EntityCluster.Kind, "0"));
        Assert.Contains("00ffffffff/00000000 is damaged", $"{partition}", StringComparison.Ordinal);
    }

    [Fact]
    public void The_stored_form_of_an_id_does_not_change()
    {
        var id = new HandledId(IdHash.OfId("a", "bc"), Tag: 0xaabbccdd, ByteString.CopyFromUtf8("+1"), true);

        ByteString page = IdPage.Append(ByteString.Empty, [id]);

        Assert.Equal("fac4d75282e3de358e8aaabbccdd01022b31", Convert.ToHexStringLower(page.Span));
    }

    [Fact]
    public void The_stored_form_of_fingerprints_does_not_change_and_is_an_entry_to_release_0_6_0()
    {
        var id = new HandledId(IdHash.OfId("a", "bc"), Tag: 0xaabbccdd, ByteString.Empty, OutlastsReply: true);
        HandledId[] ids =
        [
            id with { Fingerprint = Fingerprint.OfType("bc", "Pay") },
            id with { Fingerprint = Fingerprint.OfBody("bc", "Pay", "{}"u8) },
        ];

        ByteString page = IdPage.Append(ByteString.Empty, ids);

        const string Entry = "fac4d75282e3de358e8aaabbccdd0100";
        Assert.Equal($"{new string('0', 30)}047d767a27{Entry}{Entry}", Convert.ToHexStringLower(page.Span));
        Assert.Equal(ids, IdPage.Parse(page));
    }

    [Fact]
    public void Hardly_any_new_id_makes_a_partition_search_its_chunks()
    {
        const int Ids = 50_000;
        var filter = new IdFilter(Ids);
        IdHash[] hashes = [.. Enumerable.Range(0, 2 * Ids).Select(number => IdHash.OfId("a", $"{number}"))];

        Array.ForEach(hashes[..Ids], filter.Add);

        Assert.All(hashes[..Ids], hash => Assert.True(filter.MayHave(hash)));
        Assert.InRange(hashes[Ids..].Count(filter.MayHave), 0, Ids / 200);
    }

    [Fact]
    public void Chunks_know_exactly_their_ids_while_their_filter_is_built_fills_and_shrinks()
    {
        const int PerChunk = 50;
        var chunks = new IdChunks();
        IdHash[] hashes = [.. Enumerable.Range(0, 20 * PerChunk).Select(number => IdHash.OfId("a", $"{number}"))];

        for (int step = 1; step <= 20; step++)
        {
            int expired = step < 15 ? 0 : 13;
            IdHash[] added = hashes[((step - 1) * PerChunk)..(step * PerChunk)];
            chunks.Replace(chunks.OpenFor(until: step).With(added.Select(hash => (hash, new Fingerprint(2)))), added);
            chunks.RemoveUntil(expired);

            IEnumerable<IdHash> known = hashes.Where(hash => chunks.Find(hash, at: 0) is not null);
            Assert.Equal(hashes[(expired * PerChunk)..(step * PerChunk)], known);
        }
    }

    private static KeyValue[] KeysOfIds(EntityCluster test)
    {
        string[] folders =
            ["seen/", "expiry/", "entity/reply/", "entity/recent/", "entity/long/", "entity/ids/", "entity/prints/"];
        return [.. folders.SelectMany(test.Keys)];
    }

    private sealed record Fill(int Length);
}
