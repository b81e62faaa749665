using ActorOrchestrator.Entities.States;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>Goal: a line of an export has a fixed form, and gives back the bytes of any codec.</summary>
public sealed class StateLineTests
{
    [Theory]
    [InlineData("""{"n":1.50}""", """{"id":"a","state":{"n":1.50}}""")]
    [InlineData("""v2 {"n":1}""", """{"id":"a","version":2,"state":{"n":1}}""")]
    [InlineData("{\n}", """{"id":"a","base64":"ewp9"}""")]
    [InlineData("1 2", """{"id":"a","base64":"MSAy"}""")]
    [InlineData("", """{"id":"a","base64":""}""")]
    public void A_state_comes_back_as_it_was(string state, string line)
    {
        var stored = ByteString.CopyFromUtf8(state);

        Assert.Equal(line + "\n", StateLines.Write([new StoredState("a", stored, Revision: 1)]).ToStringUtf8());
        Assert.Equal(stored.ToByteArray(), StateLines.Parse(line).State);
    }

    [Theory]
    [InlineData("""{"id":"a"}""")]
    [InlineData("""{"id":"","state":1}""")]
    [InlineData("""{"id":"a","state":1,"verison":2}""")]
    [InlineData("""{"id":"a","state":{"n":""")]
    public void A_line_that_lacks_or_misspells_a_member_is_refused(string line) =>
        Assert.Throws<FormatException>(() => StateLines.Parse(line));
}
