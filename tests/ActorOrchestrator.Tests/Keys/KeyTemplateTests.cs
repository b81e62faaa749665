using System.Text;
using ActorOrchestrator.Keys;
using FsCheck;
using FsCheck.Fluent;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Keys;

/// <summary>
/// Goal: each id has one key, and each key at most one id (D7).
/// Method: random ids of the characters that mean something, written and read again; random keys, read and written.
/// </summary>
public sealed class KeyTemplateTests
{
    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/p");

    private static readonly Arbitrary<string> Ids = Gen
        .Elements("a", "/", "%", "%2F", "2", "F", "\n", "\u007f", "ä", "😀", "{", "*", " ")
        .ArrayOf().Where(parts => parts.Length > 0).Select(string.Concat).ToArbitrary();

    [Fact]
    public void D7_An_id_is_one_segment_whatever_is_in_it()
    {
        var template = KeyTemplate.Parse(Prefix, "a/{id}/b");
        Prop.ForAll(Ids, id =>
        {
            EtcdKey key = template.Format(id);
            return id.Equals(template.Match(key), StringComparison.Ordinal) && key.ToString().Split('/').Length == 5
                && !key.ToString().Any(char.IsControl);
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void D7_A_star_takes_all_segments_that_are_left()
    {
        var template = KeyTemplate.Parse(Prefix, "info/{path*}");

        Assert.Equal("/p/info/a/b%c", template.Format("a/b%c").ToString());
        Assert.Equal("a/b%c", template.Match(EtcdKey.Of("/p/info/a/b%c")));
        Assert.Null(template.Match(EtcdKey.Of("/p/info/")));
        Assert.Null(template.Match(EtcdKey.Of("/p/info//a")));
        Assert.Throws<ArgumentException>(() => template.Format("a//b"));
    }

    [Fact]
    public void D7_No_two_keys_have_one_id()
    {
        Gen<string> parts = Gen.Elements("a", "%", "%2F", "%2f", "%61", "%0A", "%G1", "/", "\xff", "4", "");
        var one = KeyTemplate.Parse(Prefix, "a/{id}");
        var rest = KeyTemplate.Parse(Prefix, "a/{id*}");
        Prop.ForAll(parts.ArrayOf().Select(string.Concat).ToArbitrary(), text =>
        {
            // Latin 1 makes bytes of it that are no UTF-8.
            var key = new EtcdKey(ByteString.CopyFrom("/p/a/" + text, Encoding.Latin1));
            return (one.Match(key) is not { } id || one.Format(id) == key)
                && (rest.Match(key) is not { } path || rest.Format(path) == key);
        }).QuickCheckThrowOnFailure();
    }

    [Theory]
    [InlineData("/p/a/x")]
    [InlineData("/p/a/x/c")]
    [InlineData("/p/a//b")]
    [InlineData("/p/a/b")]
    [InlineData("/p/a/x/y/b")]
    [InlineData("/q/a/x/b")]
    public void Keys_of_another_form_have_no_id(string key) =>
        Assert.Null(KeyTemplate.Parse(Prefix, "a/{id}/b").Match(EtcdKey.Of(key)));

    [Theory]
    [InlineData("a//b", "empty segment")]
    [InlineData("a/{x}/{y}", "more than one name")]
    [InlineData("a/b{x}", "not a whole segment")]
    [InlineData("a/{x}{y}", "not a whole segment")]
    [InlineData("a/{x*}/b", "continues after a star")]
    [InlineData("a/{}", "not a whole segment")]
    public void A_template_that_cannot_be_read_back_is_refused(string template, string why) =>
        Assert.Contains(why, Assert.Throws<ArgumentException>(() => KeyTemplate.Parse(Prefix, template)).Message);

    [Fact]
    public void An_id_that_is_no_text_is_refused()
    {
        var template = KeyTemplate.Parse(Prefix, "a/{id}");

        Assert.Throws<ArgumentException>(() => template.Format(""));

        // Half of a pair of surrogates has no UTF-8: all of them would be one key.
        Assert.ThrowsAny<ArgumentException>(() => template.Format("\ud800"));
    }
}
