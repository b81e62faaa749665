using System.Text;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Tests.Hosting;

namespace ActorOrchestrator.Tests.Configuration;

/// <summary>
/// Goal: whatever stands in a file, the start goes on or says what is wrong with which line.
/// Method: the mistakes by which the parser of Akka.NET never returns or ends the process, and thousands of texts that
/// are wrong by chance.
/// </summary>
public sealed class HoconFileTests : IDisposable
{
    private const string Good = """
        slow { tick-interval = 3s, names = ["a", { b = 1 }] }
        actororchestrator.bank {
          session-ttl = 20s, address : "http://a:1"  # comment
          member-id = ${slow.tick-interval}/z
          reactors { Teller = ${slow}, Clerk.tick-burst = 3 }
          hosts = [[1, 2], [3]]
        }
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("ao-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("a { b = [1, 2 }", "The list that begins in line 1 is not closed before \"}\" in line 1.")]
    [InlineData("a = [\n  1,\n  2\nb = 3", "The list that begins in line 1 is not closed before \"=\" in line 4.")]
    [InlineData("a = 1\nb = [1, [2]", "The list that begins in line 2 is not closed before the end.")]
    [InlineData("a = [1 #", "The list that begins in line 1 is not closed before the end.")]
    [InlineData("\na = [$1]", "The list that begins in line 2 is not closed before \"$\" in line 2.")]
    [InlineData("a = ${b}\nb = ${a}", "${b} in line 1 refers to itself.")]
    [InlineData("a = 1\na = ${a}:2", "\":\" in line 2 belongs to no key and no value.")]
    [InlineData("a = { b = 1 }\na = ${a} { c = ${a.b} }", "${a} in line 2 refers to itself.")]
    [InlineData("include \"b.conf\"", "Line 1 has an include, which is not read.")]
    [InlineData("a = http://b", "\":\" in line 1 belongs to no key and no value.")]
    [InlineData("a = 1\nb = \"2", "The quotes that begin in line 2 are not closed.")]
    [InlineData("a = 1\nb = m\uFFFFller", "Line 2 is not UTF-8. Save the file in that encoding.")]
    public void A_mistake_is_told_with_its_line(string text, string expected)
    {
        OptionFault fault = Assert.Single(Read(text));

        Assert.Equal("AO-CFG-0007", fault.Code);
        Assert.Contains($"a.conf cannot be read: {expected}", fault.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Levels_that_would_fill_the_stack_are_refused()
    {
        string[] texts =
        [
            string.Concat(Enumerable.Repeat("a {", 100_000)),
            $"a = {new string('[', 100_000)}",
            $"{string.Concat(Enumerable.Repeat("a.", 100_000))}b = 1",
            string.Concat(Enumerable.Range(0, 10_000).Select(i => $"a{i} = ${{a{i + 1}}}\n")) + "a10000 = 1",
        ];

        Assert.All(texts, text => Assert.Equal("AO-CFG-0007", Assert.Single(Read(text)).Code));
    }

    [Fact]
    public async Task Texts_that_are_wrong_by_chance_are_read_or_refused()
    {
        string[] pieces =
        [
            "[", "]", "{", "}", "=", ":", ",", ".", "\"", "\"\"\"", "$", "${a}", "${?a}", "#", "//", "\\", "\\u1", "\n",
            " ", "null", "include \"a\"", "${actororchestrator.bank}", "${actororchestrator.bank.address}", "*", "a",
        ];
        Assert.Empty(Read(Good));

        int refused = 0;
        await Seeds.ForEachAsync(3_000, first: 0, test: async seed =>
        {
            string text = Changed(new Random(seed), pieces);

            // A thread of its own: a text by which the parser hangs ends the test, and not the whole run.
            refused += (await Task.Run(() => Read(text)).WaitAsync(Hosts.Long)).Count > 0 ? 1 : 0;
        });

        Assert.True(Seeds.AreChosen || refused is >= 500 and <= 2_900, $"{refused} texts were refused.");
    }

    private static string Changed(Random random, string[] pieces)
    {
        var text = new StringBuilder(Good);
        for (int changes = random.Next(1, 4); changes > 0; changes--)
        {
            int at = random.Next(text.Length);
            _ = random.Next(4) switch
            {
                0 => text.Remove(at, 1),
                1 => text.Remove(at, text.Length - at).Append('a'),
                _ => text.Insert(at, pieces[random.Next(pieces.Length)]),
            };
        }

        return text.ToString();
    }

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
            "bank", options.WithHocon(path), new System.Collections.Hashtable())).WaitAsync(Hosts.Long * 3);

        Assert.Equal(line.StartsWith("other", StringComparison.Ordinal) ? 0 : Keys, options.Faults.Count);
    }

    [Fact]
    public async Task Substitutions_that_double_a_text_again_and_again_are_refused()
    {
        string text = string.Concat(Enumerable.Range(1, 60).Select(i => $"a{i} = ${{a{i - 1}}} ${{a{i - 1}}}\n"));

        OptionFault fault = Assert.Single(await Task.Run(() => Read($"a0 = 1\n{text}")).WaitAsync(Hosts.Long));

        Assert.Contains("expands to more than 100000 parts", fault.Text, StringComparison.Ordinal);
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
