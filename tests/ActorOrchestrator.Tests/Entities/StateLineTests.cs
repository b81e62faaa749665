using System.Text;
using ActorOrchestrator.Entities.States;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>Goal: a line of an export has a fixed form, and gives back the bytes of any codec.</summary>
public sealed class StateLineTests
{
    [Theory]
    [InlineData("""{"n":1.50}""", """{"id":"a","version":1,"state":{"n":1.50}}""")]
    [InlineData("""v2 {"n":1}""", """{"id":"a","version":2,"state":{"n":1}}""")]
    [InlineData("{\n}", """{"id":"a","version":1,"base64":"ewp9"}""")]
    [InlineData("1 2", """{"id":"a","version":1,"base64":"MSAy"}""")]
    [InlineData("", """{"id":"a","version":1,"base64":""}""")]
    public void A_state_comes_back_as_it_was(string state, string line)
    {
        var stored = ByteString.CopyFromUtf8(state);

        Assert.Equal(line + "\n", StateLines.Write([new StoredState("a", stored, Revision: 1)]).ToStringUtf8());
        Assert.Equal(stored, StateLines.Parse(line).State.Bytes);
    }

    [Theory]
    [InlineData("""{"id":"a"}""", "needs either a state")]
    [InlineData("""{"id":7,"state":1}""", "id in quotes")]
    [InlineData("""{"id":"\ud800","state":1}""", "not valid Unicode")]
    [InlineData("""[{"id":"a","state":1}]""", "not an object")]
    [InlineData("""{"id":"a","state":1,"verison":2}""", "unknown member \"verison\"")]
    [InlineData("""{"id":"a","state":1,"version":"2"}""", "whole number")]
    [InlineData("""{"id":"a","state":{"cents":1,"cents":2}}""", "cents")]
    [InlineData("""{"id":"a","base64":"?"}""", "cannot be decoded")]
    [InlineData("""{"id":"a","state":{"n":""", "not valid JSON")]
    public void A_refusal_has_the_number_of_the_line_and_says_what_a_line_looks_like(string line, string reason)
    {
        using var file = new MemoryStream(Encoding.UTF8.GetBytes($$"""{"id":"b","state":1}{{"\r\n\n"}}{{line}}"""));

        string refusal = RefusalOf(file);

        Assert.StartsWith("Line 3 is not valid.", refusal, StringComparison.Ordinal);
        Assert.Matches($"{reason}.* Each line must be one JSON object, such as ", refusal);
    }

    [Fact]
    public void An_empty_id_is_refused() =>
        Assert.Throws<FormatException>(() => StateLines.Parse("""{"id":"","state":1}"""));

    [Fact]
    public void An_oversized_line_is_refused_before_its_end_is_read()
    {
        using var file = new MemoryStream(Encoding.UTF8.GetBytes(new string('x', 2_000_000)));

        Assert.Contains("up to 262144 bytes", RefusalOf(file), StringComparison.Ordinal);
        Assert.InRange(file.Position, 1, 600_000);
    }

    [Fact]
    public void Invalid_UTF_8_is_refused_after_a_byte_order_mark_too()
    {
        using var file = new MemoryStream([0xef, 0xbb, 0xbf, .. "{\"id\":\"a"u8, 0xff, .. "\",\"state\":1}"u8]);

        Assert.Throws<DecoderFallbackException>(() => new StateFile(file, isAsExported: false).Check(default));
    }

    private static string RefusalOf(Stream file) =>
        Assert.Throws<FormatException>(() => new StateFile(file, isAsExported: false).Check(default)).Message;
}
