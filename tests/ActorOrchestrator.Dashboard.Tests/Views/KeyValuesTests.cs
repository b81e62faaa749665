using ActorOrchestrator.Dashboard.Views;
using Google.Protobuf;

namespace ActorOrchestrator.Dashboard.Tests.Views;

/// <summary>
/// Goal: secrets that can be recognized are not shown, and everything else is shown byte by byte.
/// Method: values as users and the control planes store them.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class KeyValuesTests
{
    [Theory]
    [InlineData("/a", """{"user":"u","password":"p\"q","n":1}""", """{"user":"u","password":"********","n":1}""")]
    [InlineData("/a", "\uFEFF{\r\n \"DB_PassWord\" : \"p\", // note\r\n}",
        "{\r\n \"DB_PassWord\" : \"********\", // note\r\n}")]
    [InlineData("/a", """{"pass\u0077ord":"p"}""", """{"pass\u0077ord":"********"}""")]
    [InlineData("/a", """[{"secrets":{"a":"1","b":["2"]},"c":"3"},"4"]""",
        """[{"secrets":{"a":"********","b":["********"]},"c":"3"},"4"]""")]
    [InlineData("/a", """[{"api-key":"1"},"2"]""", """[{"api-key":"********"},"2"]""")]
    [InlineData("/a", """{"token":"t","cut""", """{"token":"********","cut""")]
    [InlineData("/a", """{"token":7,"password":"","url":"u"}""", null)]
    [InlineData("/a", "password: p", null)]
    [InlineData(
        "/dm/x/source", """{"host":"h","key":{"$secret":"k"}}""", """{"host":"h","key":{"$secret":"********"}}""")]
    [InlineData("/cdc/x/feed", """{"url":"u","headers":{"X":"y"},"sasl.password":"p"}""",
        """{"url":"********","headers":{"X":"********"},"sasl.password":"********"}""")]
    [InlineData("/dm/x/__ao__/api-token", "0123", "********")]
    public void Secrets_are_masked_and_nothing_else_changes(string key, string value, string? masked)
    {
        KeyRevision shown = Of(key, value);

        Assert.Equal((masked ?? value, masked is not null), (shown.Value, shown.IsMasked));
    }

    [Theory]
    [InlineData("v2 ")]
    [InlineData("\n+")]
    [InlineData("{\"release\":{\"id\":\"1\"}}\n+v12 ")]
    [InlineData("\u0001{\u0002{\"\u0003")]
    public void Every_page_masks_JSON_behind_any_prefix(string prefix)
    {
        string stored = prefix + """{"apiToken":"live"}""";
        string masked = prefix + """{"apiToken":"********"}""";

        Assert.Equal((masked, masked), (Of("/a", stored).Value, KeyValues.OfJob(stored).Text));
    }

    [Theory]
    [InlineData("""{"body":"eyJ0b2tlbiI6ImxpdmUifQ==","n":"AAAA"}""", """{"body":"********","n":"AAAA"}""")]
    [InlineData("""{"body":"{\"token\":\"live\"}","n":"{\"a\":1}"}""", """{"body":"********","n":"{\"a\":1}"}""")]
    [InlineData("""{"\ud800":"\ud800","token":"live"}""", """{"\ud800":"\ud800","token":"********"}""")]
    public void A_secret_is_masked_inside_an_encoded_string_and_behind_a_broken_one(string value, string masked) =>
        Assert.Equal(masked, Of("/a", value).Value);

    [Theory]
    [InlineData("secretary SECRETARY companySecretary tokenizer tokenSymbol token_type", false)]
    [InlineData("ApiToken apitoken API_KEY APIKey secretKey secretkey passwordHash AwsSecretAccessKey token2", true)]
    [InlineData("pwd dbPwd passphrase", true)]
    public void A_name_is_that_of_a_secret_by_its_whole_words(string names, bool isMasked) =>
        Assert.All(names.Split(' '), name => Assert.Equal(isMasked, Of("/a", $$"""{"{{name}}":"x"}""").IsMasked));

    [Fact]
    public void A_large_value_is_masked_before_it_is_cut_and_is_not_cut_inside_a_letter()
    {
        KeyRevision secret = Of("/a", $$"""{"password":"{{new string('p', 100_000)}}"}""");
        KeyRevision text = Of("/a", new string('€', 30_000));

        Assert.Equal("""{"password":"********"}""", secret.Value);
        Assert.Equal((new string('€', 21_845), true, 90_000), (text.Value, text.IsCut, text.SizeBytes));
    }

    [Fact]
    public void Every_key_has_a_text_that_gives_it_back_and_hides_nothing()
    {
        var random = new Random(1);
        byte[] alphabet = [.. "\\x41/é\u202e\n😀"u8, 0, 0xff];
        for (int round = 0; round < 2_000; round++)
        {
            var key = ByteString.CopyFrom(random.GetItems(alphabet, random.Next(8)));
            Assert.Equal(key, KeyText.Parse(KeyText.Of(key)));
        }

        Assert.Equal(@"é\xe2\x80\xae\x0a", KeyText.Of(ByteString.CopyFromUtf8("é\u202e\n")));
    }

    private static KeyRevision Of(string key, string value) =>
        KeyValues.Of(
            new KeyValue { Key = ByteString.CopyFromUtf8(key), Value = ByteString.CopyFromUtf8(value) },
            new DashboardOptions().Web.Modules);
}
