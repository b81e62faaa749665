using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Tests.Keys;

/// <summary>
/// Goal: the orchestrator's own keys lie where section 8.2 says, and are nobody else's.
/// Method: a table of keys for each rule.
/// </summary>
public sealed class ReservedKeysTests
{
    private static readonly ReservedKeys Reserved = new(KeyPrefix.Of("/app"), "__ao__");

    [Fact]
    public void Its_keys_are_below_the_prefix()
    {
        Assert.Equal(EtcdKey.Of("/app/__ao__/commit/m%2F1/r"), Reserved.Marker("m/1", "r"));
        Assert.Equal(EtcdKey.Of("/app/__ao__/schema-version"), Reserved.SchemaVersion);
        Assert.Equal(EtcdKey.Of("/app/__ao__/migration"), Reserved.Migration);
        Assert.Equal(EtcdKey.Of("/app/__ao__/resigned"), Reserved.Resigned);
        Assert.Equal("/app/__ao__/owner", Reserved.Election);
        Assert.Equal("/app/__ao__/member", Reserved.Members);
        Assert.Equal(KeyRange.Prefix("/app/__ao__/epoch/"), Reserved.EpochRange);
    }

    [Theory]
    [InlineData("/app/__ao__/x", true)]
    [InlineData("/app/deep/er/__ao__/x", true)]
    [InlineData("/app/__ao__", false)]
    [InlineData("/app/x__ao__/x", false)]
    [InlineData("/app/__ao__2/x", false)]
    public void The_path_is_reserved_at_any_depth(string key, bool isReserved) =>
        Assert.Equal(isReserved, Reserved.Has(EtcdKey.Of(key)));

    [Fact]
    public void In_the_entire_store_it_is_reserved_without_a_slash_in_front()
    {
        var all = new ReservedKeys(KeyPrefix.EntireStore(), "__ao__");

        Assert.True(all.Has(all.Marker("m", "r")));
        Assert.True(all.Has(EtcdKey.Of("/app/__ao__/x")));
        Assert.False(all.Has(EtcdKey.Of("x__ao__/x")));
    }

    // The shard is the folder of the key, at most two segments below the prefix.
    [Theory]
    [InlineData(2, "/app/a", "")]
    [InlineData(2, "/app/a/b", "a/")]
    [InlineData(2, "/app/a/b/c", "a/b/")]
    [InlineData(2, "/app/a/b/c/d", "a/b/")]
    [InlineData(1, "/app/a/b/c/d", "a/")]
    [InlineData(0, "/app/a/b/c/d", "")]
    public void Keys_that_begin_alike_share_an_epoch(int segments, string key, string shard)
    {
        var reserved = new ReservedKeys(KeyPrefix.Of("/app"), "__ao__", segments);

        Assert.Equal(EtcdKey.Of("/app/__ao__/epoch/" + shard), reserved.Epoch(EtcdKey.Of(key)));
    }
}
