using ActorOrchestrator.Architecture.Tests.Rules;

namespace ActorOrchestrator.Architecture.Tests;

/// <summary>
/// Goal: texts are for people: no decision depends on a literal error code.
/// Method: the string literals of the sources; counter-examples are lines below.
/// </summary>
public sealed class TextTests
{
    [Fact]
    public void No_decision_compares_with_a_literal_code()
    {
        ImmutableArray<SourceFile> sources = Repository.Sources("src/");

        Assert.NotEmpty(sources);
        Verdict.Holds(sources.SelectMany(Decisions.Violations));
    }

    [Theory]
    [InlineData("e.Code is \"AO-ETC-0530\"")]
    [InlineData("code is not \"AO-ETC-0530\"")]
    [InlineData("e.Code != \"AO-ETC-0530\"")]
    [InlineData("\"AO-ETC-0530\" == e.Code")]
    [InlineData("e is { Sent: true, Code: \"AO-ETC-0530\" }")]
    [InlineData("\"AO-ETC-0530\" => 1,")]
    [InlineData("case \"AO-ETC-0530\":")]
    [InlineData("e.Message.Contains(\"AO-ETC-0530\", Ordinal)")]
    [InlineData("string.Equals(e.Code, \"AO-ETC-0530\", Ordinal)")]
    public void A_comparison_with_a_literal_code_is_reported(string line) => Assert.Equal(
        ["A.cs:2: compares with \"AO-ETC-0530\"; use a type, an enum or a named error."],
        Decisions.Violations(SourceFile.Parse("A.cs", "\n" + line)));

    [Theory]
    [InlineData("throw new Refused(Code: \"AO-ETC-0530\");")]
    [InlineData("IOException => \"AO-ETC-0530\",")]
    [InlineData("const string Gone = \"AO-ETC-0530\";")]
    [InlineData("// The code is \"AO-ETC-0530\".")]
    public void Raising_or_naming_a_code_is_allowed(string line) =>
        Assert.Empty(Decisions.Violations(SourceFile.Parse("A.cs", line)));
}
