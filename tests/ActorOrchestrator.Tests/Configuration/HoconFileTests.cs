using System.Text;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Tests.Hosting;

namespace ActorOrchestrator.Tests.Configuration;

/// <summary>
/// Goal: a file is read, or the start says what is wrong with it.
/// Method: files with mistakes, and in several encodings.
/// </summary>
public sealed class HoconFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ao-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("include \"b.conf\"", "It has an include, which is not read.")]
    [InlineData("a = ${b}", "Unresolved substitution")]
    [InlineData("a = 1\nb = m\uFFFFller", "It is not UTF-8. Save it as UTF-8.")]
    [InlineData("a {\n x = [1, 2\n}", "Line 3 has an unexpected }.")]
    [InlineData("a = [x@y]", "Line 1 has an unexpected @.")]
    [InlineData("a = [x = 1]", "Line 1 has an unexpected =.")]
    [InlineData("a { b = 1 }\n}\nactororchestrator.bank.session-ttl = 1s", "Line 2 has an unexpected }.")]
    [InlineData("actororchestrator.bank { }\nb {", "The { in line 2 is not closed.")]
    [InlineData("actororchestrator.bank.a = ${actororchestrator.bank.a}", "The substitution ${actoror")]
    [InlineData("a = ${b}\nb = ${a}", "The substitution ${")]
    public void A_mistake_is_told_with_its_file(string text, string expected)
    {
        OptionFault fault = Assert.Single(Read(text));

        Assert.Equal("AO-CFG-0007", fault.Code);
        Assert.Contains($"a.conf cannot be read: {expected}", fault.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Brackets_in_texts_and_comments_and_sections_in_lists_are_no_mistake() => Assert.Empty(Read(""""
        # }
        a = 1 // [
        list = [ "x@y]", "\"}", ${a}, { b : "=" }, [ 1, 2 ] ] # :
        long = """ }
          " ] """
        actororchestrator.bank { }
        """"));

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void A_file_that_says_how_it_is_encoded_is_read(string encoding)
    {
        string path = Path.Combine(_folder, "a.conf");
        File.WriteAllText(path, "actororchestrator.bank { member-id = \"müller\" }", Encoding.GetEncoding(encoding));

        OptionLine line = Assert.Single(HoconFile.Read(path, "bank", [], []));

        Assert.Equal("müller", line.Text);
    }

    /// <remarks>A limit of time: what grows with the square of a file's length takes minutes here.</remarks>
    [Theory]
    [InlineData("other.k{0} = {0}\n")]
    [InlineData("actororchestrator.bank.k{0} = {0}\n")]
    [InlineData("other.k{0} = ${{other.a}}\n")]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_long_file_is_read_at_once(string line)
    {
        const int Keys = 100_000;
        var text = new StringBuilder("actororchestrator.bank { }\nother.a = 1\n");
        for (int i = 0; i < Keys; i++)
        {
            text.Append(string.Format(System.Globalization.CultureInfo.InvariantCulture, line, i));
        }

        var options = new OrchestratorOptions();
        string path = Write(text.ToString());
        await Task.Run(() => OptionLayers.Apply(
            "bank", options.WithHocon(path), new System.Collections.Hashtable())).WaitAsync(RealTime.Patience / 2);

        Assert.Equal(line.StartsWith("other", StringComparison.Ordinal) ? 0 : Keys, options.Faults.Count);
    }

    private string Write(string text)
    {
        string path = Path.Combine(_folder, "a.conf");

        // Latin-1 has the letter ü as one byte, which is none of UTF-8.
        File.WriteAllBytes(path, text.Contains('\uFFFF', StringComparison.Ordinal)
            ? Encoding.Latin1.GetBytes(text.Replace('\uFFFF', 'ü'))
            : Encoding.UTF8.GetBytes(text));
        return path;
    }

    private List<OptionFault> Read(string text)
    {
        string path = Write(text);
        List<OptionFault> faults = [];
        _ = HoconFile.Read(path, "bank", ["Teller", "Clerk"], faults).ToArray();
        return faults.FindAll(fault => fault.Code is "AO-CFG-0007");
    }
}
