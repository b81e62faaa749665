using ActorOrchestrator.Configuration;

namespace ActorOrchestrator.Tests.Configuration;

/// <summary>
/// Goal: messages name the line of a key, however the file is written.
/// Method: a text with every form that HOCON has; the lines of its keys are compared.
/// </summary>
public sealed class HoconKeysTests
{
    [Theory]
    [InlineData("a", 11)]
    [InlineData("a.b", 11)]
    [InlineData("a.c", 3)]
    [InlineData("a.d.e", 4)]
    [InlineData("a.d.e.substituted", 4)]
    [InlineData("a.f-g.h", 6)]
    [InlineData("i.j.k", 9)]
    [InlineData("i.j.l", 9)]
    [InlineData("m", 12)]
    [InlineData("n", 14)]
    [InlineData("inner", 0)]
    [InlineData("r", 0)]
    public void A_key_has_its_line(string key, int line)
    {
        const string Text = """"
            # a { b = 1 }
            a { // nothing = 1
              b = "x } y = 1", c : [1, { inner = 2 }, 3]
              d.e = ${a.b}/z # comment
              "f-g" {
                h = 10 s }
            } i
            {
              j = { k = 1 } { l = 2 }
            }
            a.b = 2
            m = """q = 1
            r = 2"""
            n = 1

            """";

        Assert.Equal(line, new HoconKeys(Text).LineOf([.. key.Split('.')]));
    }

    [Fact]
    public void A_file_may_stand_in_braces() =>
        Assert.Equal(2, new HoconKeys("{ \"a\" : {\n \"b\" : 1\n} }\n").LineOf(["a", "b"]));
}
