using ActorOrchestrator.Cli.Output;
using FsCheck;
using FsCheck.Fluent;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Tests.Output;

/// <summary>
/// Goal: whatever a key or value holds, a line stays a line and the terminal stays calm; escapes are read as Go does.
/// Method: examples, and a property over all bytes.
/// </summary>
public sealed class EscapesTests
{
    [Theory]
    [InlineData(new byte[] { (byte)'a', 0xC3, 0xA9 }, "aé")]
    [InlineData(new byte[] { (byte)'a', 0xFF, 0x00 }, "a\\xff\\x00")]
    [InlineData(new byte[] { 0x1B, (byte)'[', (byte)'m' }, "\\x1b[m")]
    [InlineData(new byte[] { 9, 10, 13 }, "\\x09\\x0a\\x0d")]
    public void Bytes_are_shown_as_text_where_they_are_text(byte[] bytes, string text) =>
        Assert.Equal(text, Values.Plain(Escapes.Of(ByteString.CopyFrom(bytes))));

    [Theory]
    [InlineData("a\\\"b\\\\", "a\"b\\")]
    [InlineData("\\x41\\101\\u0041\\U00000041", "AAAA")]
    [InlineData("\\u00e9é", "éé")]
    public void Escapes_are_read_as_Go_reads_them(string text, string value) =>
        Assert.Equal(value, Escapes.Parse(text).ToStringUtf8());

    [Theory]
    [InlineData("\\")]
    [InlineData("\\x4")]
    [InlineData("\\xzz")]
    [InlineData("\\400")]
    [InlineData("\\ud800")]
    public void What_is_no_escape_is_refused(string text) =>
        Assert.Throws<FormatException>(() => Escapes.Parse(text));

    [Fact]
    public void No_bytes_bring_a_control_character_to_the_terminal() => Prop.ForAll<byte[]>(bytes =>
        !Values.Plain(Escapes.Of(ByteString.CopyFrom(bytes))).Any(char.IsControl)).QuickCheckThrowOnFailure();
}
