namespace ActorOrchestrator.Tests.Keys;

/// <summary>
/// Goal: a prefix is a whole number of segments, so that it never has a sibling's keys (W14).
/// Method: examples, one for each sentence.
/// </summary>
public sealed class KeyPrefixTests
{
    [Theory]
    [InlineData("/prod", "/prod/")]
    [InlineData("/prod/", "/prod/")]
    [InlineData("/a/b", "/a/b/")]
    [InlineData("/", "/")]
    public void W14_A_prefix_ends_in_a_slash(string path, string prefix) =>
        Assert.Equal(prefix, KeyPrefix.Of(path).Text);

    [Theory]
    [InlineData("", "KeyPrefix.EntireStore()")]
    [InlineData("prod/", "KeyPrefix.Of(\"/prod/\")")]
    [InlineData("/a//b", "extra slash")]
    [InlineData("//", "extra slash")]
    [InlineData("/a\nb", "printable")]
    [InlineData("/a\u007fb", "printable")]
    public void What_is_no_prefix_is_refused_with_what_to_type(string path, string advice) =>
        Assert.Contains(advice, Assert.Throws<ArgumentException>(() => KeyPrefix.Of(path)).Message);

    [Fact]
    public void W14_A_siblings_keys_are_not_below_it()
    {
        var prefix = KeyPrefix.Of("/prod");

        Assert.True(prefix.Contains(EtcdKey.Of("/prod/a")));
        Assert.False(prefix.Contains(EtcdKey.Of("/prod2/a")));
        Assert.False(prefix.Contains(EtcdKey.Of("/prod")));
        Assert.Equal(KeyRange.Between("/prod/", "/prod0"), prefix.Range);
    }

    [Fact]
    public void W14_Everything_has_to_be_asked_for_by_name()
    {
        var all = KeyPrefix.EntireStore();

        Assert.Equal(KeyRange.EntireStore, all.Range);
        Assert.True(all.Contains(EtcdKey.Of("a")));
        Assert.True(all.Contains(KeyPrefix.Of("/a")));
        Assert.Equal("/a/", all.Below("a").Text);
    }

    [Fact]
    public void Prefixes_can_lie_in_each_other()
    {
        var outer = KeyPrefix.Of("/a");

        Assert.Equal(KeyPrefix.Of("/a/b/"), outer.Below("b"));
        Assert.Equal(KeyPrefix.Of("/a/b/").GetHashCode(), outer.Below("b").GetHashCode());
        Assert.True(outer.Contains(outer.Below("b")));
        Assert.False(outer.Below("b").Contains(outer));
        Assert.False(outer.Contains(KeyPrefix.Of("/ab")));
        Assert.Throws<ArgumentException>(() => outer.Below("/b"));
    }
}
