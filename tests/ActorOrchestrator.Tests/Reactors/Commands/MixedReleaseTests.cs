using System.Text.Json;
using ActorOrchestrator.Reactors.Commands;
using Google.Protobuf;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Reactors.Commands;

/// <summary>
/// Goal: members of 0.2.0 and of this release carry out each other's commands during a rolling update.
/// Method: the test plays the member of 0.2.0, with the bytes that it stores.
/// </summary>
public sealed class MixedReleaseTests
{
    private const string Done = """{"Code":"","Message":"","HasChanged":true}""";

    private const string Unreadable =
        """{"Code":"AO-STA-2401","Message":"The leader cannot read the request: \u0027A\u0027 is an invalid start """
        + """of a value. Path: $ | LineNumber: 0 | BytePositionInLine: 0.","HasChanged":false}""";

    [Fact]
    public async Task An_order_of_0_2_0_is_carried_out_and_answered_in_its_form()
    {
        await using Shop shop = await Shop.StartAsync();

        await shop.AskEtcdAsync(etcd => etcd.Kv.PutAsync(Shop.Orders + "694d9b5f1c2a7e01", OrderOf(1)));
        await shop.WaitAsync(1);

        Assert.Equal(Done, Assert.Single(await shop.MailAsync()).Value.ToStringUtf8());
        Assert.Equal(5, shop.StockOf(1));
    }

    [Fact]
    public async Task A_leader_of_0_2_0_gets_single_orders_and_its_successor_what_is_left()
    {
        await using Shop shop = await Shop.StartAsync();
        await shop.Follower.AskAsync(new Evict("The test leads."));
        await shop.Cluster.StopAsync(shop.Leader);
        Task<WriteResult>[] writes = [shop.Put(1, 5), shop.Put(2, 5), shop.Put(2, 6)];

        KeyValue batch = Assert.Single(await OpenAsync(shop));
        Assert.ThrowsAny<JsonException>(() => JsonDocument.Parse(batch.Value.Memory));
        await AnswerAsync(shop, batch, Unreadable);
        KeyValue[] singles = await OpenAsync(shop);
        Assert.Equal([OrderOf(1), OrderOf(2)], singles.Select(kv => kv.Value.ToStringUtf8()));
        await AnswerAsync(shop, singles[0], Done);
        await shop.Follower.AskAsync(new CancelEvict());

        Assert.All(await shop.AllAsync(writes), result => Assert.True(result.IsDone));
        Assert.Equal((0, 6), (shop.StockOf(1), shop.StockOf(2))); // The played leader only answers.
    }

    [Fact]
    public async Task Batches_are_sent_again_after_a_leader_of_0_2_0_has_gone()
    {
        await using Shop shop = await Shop.StartAsync();
        await shop.Cluster.PauseAsync(shop.Leader);
        Task<WriteResult>[] writes = [shop.Put(1, 5), shop.Put(2, 5)];
        await AnswerAsync(shop, Assert.Single(await OpenAsync(shop)), Unreadable);
        await shop.Cluster.ResumeAsync(shop.Leader);
        await shop.AllAsync(writes);

        await shop.WaitAsync(5);
        await shop.AllAsync(shop.Put(1, 6), shop.Put(2, 6));

        Assert.Equal([true, false, false, true], shop.Letters.Select(put => BatchCodec.IsBatch(put.Value.Span)));
    }

    [Theory]
    [InlineData("AOB\u0002")]
    [InlineData("AOB\u0001\u0000\u0009cut")]
    [InlineData("null")]
    public async Task What_the_leader_cannot_read_is_refused_and_not_guessed_at(string value)
    {
        await using Shop shop = await Shop.StartAsync();

        await shop.AskEtcdAsync(etcd => etcd.Kv.PutAsync(Shop.Orders + "1", value));
        await shop.WaitAsync(1);

        Assert.Equal("AO-STA-2401", OrderCodec.Answers.Read(Assert.Single(await shop.MailAsync()).Value.Span).Code);
        Assert.Empty(shop.Leader.Faults);
    }

    [Fact]
    public async Task A_stored_batch_and_its_answer_keep_their_form()
    {
        const string Stored = "414F4201"
            + "00072F73686F702F6101350174" + "07072F73686F702F620001740900" + "08016B0137066E756D626572";
        await using Shop shop = await Shop.StartAsync();
        ByteString batch = BatchCodec.Write(
        [
            new KeyOrder("/shop/a"u8.ToArray(), "5"u8.ToArray(), "t"),
            new KeyOrder("/shop/b"u8.ToArray(), [], "t") { IsDelete = true, Expected = 9, Lease = 0 },
            new KeyOrder("k"u8.ToArray(), "7"u8.ToArray(), "") { Input = "number" },
        ]);

        await shop.AskEtcdAsync(etcd => etcd.Kv.PutAsync(
            new PutRequest { Key = ByteString.CopyFromUtf8(Shop.Orders + "1"), Value = batch }));
        await shop.WaitAsync(1);

        Assert.Equal(Stored, Convert.ToHexString(batch.Span));
        Assert.Equal(
            """{"Code":"","Message":"","HasChanged":true,"Verdicts":"DCD"}""",
            Assert.Single(await shop.MailAsync()).Value.ToStringUtf8());
    }

    private static string OrderOf(int item) =>
        $$"""{"Key":"{{Shop.Stock.At(item).Key.Bytes.ToBase64()}}","Value":"NQ==","Template":"stock/{item}","""
        + "\"IsDelete\":false,\"Expected\":null,\"Lease\":null}";

    private static async Task<KeyValue[]> OpenAsync(Shop shop)
    {
        await shop.WaitAsync(0.1);
        return [.. (await shop.MailAsync()).Where(kv => kv.Version == 1)];
    }

    private static Task<PutResponse> AnswerAsync(Shop shop, KeyValue asked, string answer) =>
        shop.AskEtcdAsync(etcd => etcd.Kv.PutAsync(
            new PutRequest { Key = asked.Key, Value = ByteString.CopyFromUtf8(answer), Lease = asked.Lease }));
}
