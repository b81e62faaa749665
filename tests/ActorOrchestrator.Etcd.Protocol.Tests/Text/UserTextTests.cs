using System.Globalization;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.Etcd.Protocol.Tests.Text;

/// <summary>
/// Goal: users' text cannot add a line, drive a terminal or hide, and ordinary text stays as it is.
/// Method: examples, and properties over seeded texts made of the parts that matter.
/// </summary>
public sealed partial class UserTextTests
{
    private static readonly string[] Parts =
    [
        "\\", "x", "u", "n", "0a", "5c", "202e", "U000e0041", "\n", "\u202e", "\U000e0041", "\u200d", "👩", "ی",
        "\ud83d", "\udc69",
    ];

    [GeneratedRegex(@"\\(?:x(?<code>0a|5c)|u(?<code>202e|200d|d83d|dc69)|U(?<code>000e0041))")]
    private static partial Regex Escapes { get; }

    [Theory]
    [InlineData("a\e[2J\r\n\t\0\u007fb", @"a\x1b[2J\x0d\x0a\x09\x00\x7fb")]
    [InlineData("\u0085\u009b", @"\u0085\u009b")]
    [InlineData("bob\u202e1\u200b\ufeff\u00ad", @"bob\u202e1\u200b\ufeff\u00ad")]
    [InlineData("\u2028\u2029", @"\u2028\u2029")]
    [InlineData("a\U000e0041b", @"a\U000e0041b")]
    [InlineData("a\u200db 中\u200c文 👩\u200d", @"a\u200db 中\u200c文 👩\u200d")]
    public void Control_and_format_characters_become_escapes(string text, string shown) =>
        Assert.Equal(shown, UserText.Escape(text));

    [Fact]
    public void A_lone_surrogate_becomes_an_escape() =>
        Assert.Equal(@"\udc00a\ud800", UserText.Escape("\udc00a\ud800"));

    [Theory]
    [InlineData("")]
    [InlineData("é e\u0301 订单 مرحبا 👍🏽")]
    [InlineData("👨\u200d👩\u200d👧 ❤\ufe0f\u200d🔥 می\u200cخواهم")]
    [InlineData(@"C:\temp\new\x64\x86\users\")]
    [InlineData("""{"a":"b\n\"\\\u00e9"}""")]
    public void Ordinary_text_is_returned_itself_without_allocating(string text)
    {
        Assert.Same(text, UserText.Escape(text, isValue: true));

        long before = GC.GetAllocatedBytesForCurrentThread();
        string shown = UserText.Escape(text);
        long after = GC.GetAllocatedBytesForCurrentThread();

        Assert.Same(text, shown);
        Assert.Equal(before, after);
    }

    [Fact]
    public void Escaping_twice_changes_nothing() => Assert.All(
        Texts().Select(text => UserText.Escape(text)), once => Assert.Same(once, UserText.Escape(once)));

    [Fact]
    public void A_value_can_be_read_back_so_two_values_never_look_alike() => Assert.All(Texts(), text =>
        Assert.Equal(text, Escapes.Replace(UserText.Escape(text, isValue: true), CharacterOf)));

    private static string CharacterOf(Match escape)
    {
        int code = int.Parse(escape.Groups["code"].Value, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
        return code > char.MaxValue ? char.ConvertFromUtf32(code) : $"{(char)code}";
    }

    private static IEnumerable<string> Texts()
    {
        var random = new Random(1);
        return Enumerable.Range(0, 20_000).Select(_ => string.Concat(random.GetItems(Parts, 6)));
    }
}
