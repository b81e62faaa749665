using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Tests.Output;

/// <summary>
/// Goal: whatever etcd takes can be shown.
/// Method: documents by hand.
/// </summary>
public sealed class JsonTextTests
{
    [Fact]
    public void A_transaction_in_transactions_is_written_whole()
    {
        const int levels = 5 * 48;
        JsonNode document = new JsonObject();
        for (int i = 1; i < levels; i++)
        {
            document = new JsonObject { ["in"] = document };
        }

        Assert.EndsWith(new string('}', levels) + "\n", JsonText.Json(document), StringComparison.Ordinal);
    }

    [Fact]
    public void A_message_is_written_like_its_document()
    {
        var read = new RangeResponse { Kvs = { new KeyValue { Lease = long.MinValue }, new KeyValue() }, More = true };
        var header = new ResponseHeader { ClusterId = ulong.MaxValue };
        IMessage[] messages =
        [
            new TxnResponse { Header = header, Responses = { new ResponseOp { ResponseRange = read } } },
            new AlarmResponse { Alarms = { new AlarmMember { Alarm = AlarmType.Nospace } } },
            new MemberListResponse { Members = { new Member { Name = "Zoë \e", PeerURLs = { "a", "b" } } } },
        ];

        Assert.All(messages, message =>
        {
            using var json = new StringWriter();
            using var yaml = new StringWriter();
            var report = new Report([], []) { Message = message };
            JsonText.WriteJson(report, json);
            JsonText.WriteYaml(report, yaml);

            Assert.Equal(JsonText.Json(EtcdJson.Of(message)), json.ToString());
            Assert.Equal(JsonText.Yaml(EtcdJson.Of(message)), yaml.ToString());
        });
    }

    [Theory]
    [InlineData("""{"n":"Zo\u00EB \u0026 \u6771","x":1.50}""", """{"n":"Zoë & 東","x":1.50}""")]
    [InlineData("""["\u001B[0m \u0022"]""", """["\u001B[0m \""]""")]
    [InlineData("""["half \uD83D"]""", """["half \uD83D"]""")]
    [InlineData(@"no JSON \u00EB", @"no JSON \u00EB")]
    public void People_read_letters_in_stored_JSON(string stored, string shown) =>
        Assert.Equal(shown, Values.ForPeople(EscapedText.Of(stored), default));

    [Theory]
    [InlineData("0b11")]
    [InlineData("+0x1")]
    public void Base64_that_YAML_would_read_as_a_number_is_quoted(string text) =>
        Assert.Equal($"value: \"{text}\"\n", JsonText.Yaml(new JsonObject { ["value"] = text }));
}
