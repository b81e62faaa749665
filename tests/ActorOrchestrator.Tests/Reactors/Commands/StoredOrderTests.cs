using ActorOrchestrator.Reactors.Commands;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Reactors.Commands;

/// <summary>
/// Goal: orders and their answers keep their stored form, which the last release reads during a rolling upgrade.
/// Method: the test plays the other member, with the bytes that it stores.
/// </summary>
public sealed class StoredOrderTests
{
    private const string Done = """{"Code":"","Message":"","HasChanged":true}""";

    [Fact]
    public async Task A_single_order_is_carried_out_and_answered_in_its_form()
    {
        await using Shop shop = await Shop.StartAsync();

        await shop.AskEtcdAsync(etcd => etcd.Kv.PutAsync(Shop.Orders + "694d9b5f1c2a7e01", OrderOf(1)));
        await shop.WaitAsync(1);

        Assert.Equal(Done, Assert.Single(await shop.MailAsync()).Value.ToStringUtf8());
        Assert.Equal(5, shop.StockOf(1));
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
}
