using System.Net;
using System.Text.Json.Nodes;
using Google.Protobuf;

namespace ActorOrchestrator.Dashboard.Tests.Api;

/// <summary>
/// Goal: every key below the shown prefixes is found once, with its past; nothing else is read or changed.
/// Method: a dashboard outside any cluster, on an etcd that the test fills.
/// </summary>
public sealed class KeyTests : IAsyncLifetime
{
    private Store _store = null!;
    private App _app = null!;

    private IEtcdKv Kv => _store.Etcd.Kv;

    public async Task InitializeAsync()
    {
        _store = await Store.StartAsync();
        _app = await _store.WatchAsync("/shop/", o => o.AllowCommands = true);
    }

    public async Task DisposeAsync()
    {
        await _app.DisposeAsync();
        await _store.DisposeAsync();
    }

    [Fact]
    public async Task Pages_of_a_listing_have_every_key_and_folder_once_and_large_folders_are_counted()
    {
        string[] names = [.. Enumerable.Range(0, 450).Select(number => $"/shop/k{number:000}")];
        IEnumerable<string> inFolders =
            Enumerable.Range(0, 1_699).Select(number => $"/shop/{(number < 499 ? "a" : "k100")}/{number}");
        foreach (string[] some in names.Concat(inFolders).Append("/shop/b").Append("/shop0").Chunk(100))
        {
            await Txn.Of([.. some.Select(key => Op.Put(key, ""))]).CommitAsync(Kv);
        }

        List<string> keys = [], folders = [];
        for (string? from = ""; from is not null;)
        {
            JsonNode page = await _app.GetAsync($"keys?prefix=/shop/&from={Uri.EscapeDataString(from)}");
            Assert.InRange(page["keys"]!.AsArray().Count + page["folders"]!.AsArray().Count, 1, Limits.KeysListed);
            keys.AddRange(page["keys"]!.AsArray().Select(key => $"{key!["key"]}"));
            folders.AddRange(page["folders"]!.AsArray().Select(folder => $"{folder!["prefix"]} {folder["keys"]}"));
            from = (string?)page["next"];
        }

        Assert.Equal(["/shop/b", .. names], keys);
        Assert.Equal(["/shop/a/ 499", "/shop/k100/ 1200"], folders);
    }

    [Fact]
    public async Task History_goes_back_in_pages_until_it_is_compacted()
    {
        long[] revisions = new long[25];
        foreach (int version in Enumerable.Range(0, 25))
        {
            revisions[version] = (await Kv.PutAsync("/shop/a", $"v{version + 1}")).Header.Revision;
            await Kv.PutAsync("/shop/other", "");
        }

        JsonNode newest = await _app.GetAsync("keys/value?key=/shop/a");
        JsonNode older = await _app.GetAsync($"keys/value?key=/shop/a&revision={newest["older"]}");
        await Kv.CompactAsync(revisions[23]);
        JsonNode compacted = await _app.GetAsync("keys/value?key=/shop/a");

        Assert.Equal(20, newest["revisions"]!.AsArray().Count);
        Assert.Equal(("v5, v4, v3, v2, v1", null), (older["revisions"].Rows("value"), (long?)older["older"]));
        Assert.Equal(("v25, v24", true), (compacted["revisions"].Rows("value"), (bool)compacted["isCompacted"]!));
        Assert.StartsWith(
            "410", await _app.TryAsync(HttpMethod.Get, "keys/value?key=/shop/a&revision=2"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Bytes_that_are_not_text_come_back_as_they_were_put_and_the_lease_stays()
    {
        var key = ByteString.CopyFrom([.. "/shop/"u8, 0xff, (byte)'\\', 0]);
        long lease = (await _store.Etcd.Lease.GrantAsync(new LeaseGrantRequest { TTL = 600 })).ID;
        await Kv.PutAsync(new PutRequest { Key = key, Lease = lease });
        string name = $"{(await _app.GetAsync("keys?prefix=/shop/"))["keys"]![0]!["key"]}";
        string route = $"keys/value?key={Uri.EscapeDataString(name)}";

        await _app.SendAsync(HttpMethod.Put, route, [0xc3, 0x28]);

        Assert.Equal(@"/shop/\xff\\\x00", name);
        Assert.Equal("c328 true,  false", (await _app.GetAsync(route))["revisions"].Rows("value", "isBinary"));
        Assert.Equal(lease, (await Kv.GetAsync(KeyRange.Single(key))).Kvs[0].Lease);
        Assert.Equal("200", await _app.TryAsync(HttpMethod.Delete, route + "&dryRun=true"));
        Assert.Equal("200", await _app.TryAsync(HttpMethod.Delete, route));
        Assert.Equal("404 AO-API-9503", await _app.TryAsync(HttpMethod.Delete, route));
    }

    [Theory]
    [InlineData("GET", "keys/value?key=/private/a", "403 AO-API-9506")]
    [InlineData("GET", "keys?prefix=/private/", "403 AO-API-9506")]
    [InlineData("PUT", "keys/value?key=/private/a", "403 AO-API-9506")]
    [InlineData("PUT", "keys/value?key=/shop/__ao__/api-token", "403 AO-API-9506")]
    [InlineData("DELETE", @"keys/value?key=/shop/\x5f_ao__/owner/1", "403 AO-API-9506")]
    [InlineData("PUT", "keys/value?key=/shop/a&expect=0", "409 AO-API-9507")]
    [InlineData("DELETE", "keys/value?key=/shop/a&expect=1", "409 AO-API-9507")]
    [InlineData("GET", @"keys/value?key=/shop/\n", "400 AO-API-9504")]
    public async Task What_is_out_of_bounds_or_has_changed_is_refused(string method, string path, string answer)
    {
        await Kv.PutAsync("/private/a", "1");
        long revision = (await Kv.PutAsync("/shop/a", "1")).Header.Revision;

        Assert.Equal(answer, await _app.TryAsync(new HttpMethod(method), path.Replace(@"\", "%5C")));

        JsonNode top = await _app.GetAsync("keys?prefix=/");
        Assert.Equal(("/shop/ 1", revision), (top["folders"].Rows("prefix", "keys"), (long)top["revision"]!));
        Assert.Equal("/shop/a", (await _app.GetAsync("keys?prefix=/shop/&from=/"))["keys"].Rows("key"));
    }

    [Fact]
    public async Task A_value_of_one_mebibyte_is_put_and_a_larger_one_refused()
    {
        Assert.Equal(HttpStatusCode.OK,
            (await _app.SendAsync(HttpMethod.Put, "keys/value?key=/shop/a", new byte[1 << 20])).Status);
        Assert.Equal(
            HttpStatusCode.RequestEntityTooLarge,
            (await _app.SendAsync(HttpMethod.Put, "keys/value?key=/shop/a", new byte[(1 << 20) + 1])).Status);
        Assert.Equal(
            "1048576 true", (await _app.GetAsync("keys/value?key=/shop/a"))["revisions"].Rows("sizeBytes", "isCut"));
    }

    [Fact]
    public async Task A_stored_value_that_cannot_be_read_leaves_the_rest_working()
    {
        await using App app = await _store.WatchAsync("/dm/default/", o => o.FeedCluster = "default");
        foreach (string key in (string[])["__ao__/member/x", "__ao__/owner/1"])
        {
            await Kv.PutAsync($"/dm/default/{key}", "{}");
        }

        await Kv.PutAsync("/dm/default/__ao__/member/y", "not JSON");
        await Kv.PutAsync("/cdc/default/work/feed/z", "not JSON");

        await app.UntilAsync("cluster", all => (all["members"]!.AsArray().Count, (string?)all["failure"]), (2, null));
        await app.UntilAsync("changefeeds", all => all.Rows("feed", "state"), "z failed");
    }
}
