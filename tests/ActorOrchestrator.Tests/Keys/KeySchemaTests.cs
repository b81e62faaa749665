namespace ActorOrchestrator.Tests.Keys;

/// <summary>
/// Goal: a key belongs to one family at most, and has one id in it (D7, AO-CFG-0006).
/// Method: all pairs of a few templates, tried on all keys that are made of their segments.
/// </summary>
public sealed class KeySchemaTests
{
    private static readonly string[] Templates =
        ["a", "b", "a/b", "{x}", "a/{x}", "{x}/b", "a/{x}/b", "a/b/{x}", "{x*}", "a/{x*}", "b/{x*}"];

    [Fact]
    public void D7_Two_kinds_of_keys_are_refused_if_and_only_if_they_have_a_key_in_common()
    {
        foreach (string left in Templates)
        {
            foreach (string right in Templates)
            {
                bool isShared = AllKeys().Any(key => Has(left, key) && Has(right, key));
                var schema = KeySchema.Under(KeyPrefix.Of("/p"));
                Add(schema, left);
                if (isShared)
                {
                    ArgumentException refused = Assert.Throws<ArgumentException>(() => Add(schema, right));
                    Assert.StartsWith("AO-CFG-0006", refused.Message);
                }
                else
                {
                    Add(schema, right);
                }
            }
        }
    }

    [Fact]
    public void An_id_has_the_key_that_it_was_read_from()
    {
        KeyFamily<long, string> numbers =
            KeySchema.Under(KeyPrefix.Of("/p")).Table<long, string>("n/{id}", Codec.Utf8);

        Assert.Equal(EtcdKey.Of("/p/n/-7"), numbers.At(-7).Key);
        Assert.True(numbers.TryParse(EtcdKey.Of("/p/n/-7"), out long id));
        Assert.Equal(-7, id);

        // These are numbers, too, but not the keys of them: two keys of one id would be one too many.
        foreach (string other in new[] { "007", "+7", " 7", "x", "7/8", "" })
        {
            Assert.False(numbers.TryParse(EtcdKey.Of("/p/n/" + other), out _), other);
        }
    }

    [Fact]
    public void A_family_has_a_name_in_its_template_and_a_single_key_has_none()
    {
        var schema = KeySchema.Under(KeyPrefix.Of("/p"));

        Assert.Contains("use Single", Assert.Throws<ArgumentException>(
            () => schema.Table<string, string>("a", Codec.Utf8)).Message);
        Assert.Contains("use Table", Assert.Throws<ArgumentException>(
            () => schema.Single("a/{id}", Codec.Utf8)).Message);
        Assert.Equal(EtcdKey.Of("/p/a/b"), schema.Single("a/b", Codec.Utf8).Key);
    }

    private static IEnumerable<string> AllKeys()
    {
        string[] last = ["a", "b", "c"];
        for (int length = 1; length <= 4; length++)
        {
            foreach (string key in last)
            {
                yield return key;
            }

            last = [.. last.SelectMany(key => new[] { key + "/a", key + "/b", key + "/c" })];
        }
    }

    // What a template means, said in another way.
    private static bool Has(string template, string key)
    {
        string pattern = template
            .Replace("{x*}", ".+", StringComparison.Ordinal).Replace("{x}", "[^/]+", StringComparison.Ordinal);
        return System.Text.RegularExpressions.Regex.IsMatch(
            key, $"^{pattern}$");
    }

    private static void Add(KeySchema schema, string template)
    {
        if (template.Contains('{', StringComparison.Ordinal))
        {
            schema.Table<string, string>(template, Codec.Utf8);
        }
        else
        {
            schema.Single(template, Codec.Utf8);
        }
    }
}
