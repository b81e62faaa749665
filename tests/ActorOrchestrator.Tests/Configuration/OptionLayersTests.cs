using System.Collections;
using ActorOrchestrator.Configuration;

namespace ActorOrchestrator.Tests.Configuration;

/// <summary>
/// Goal: code outweighs the environment, that outweighs files, and nothing that is written there is silently ignored.
/// Method: files in a temporary folder, variables in a table.
/// </summary>
public sealed class OptionLayersTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ao-").FullName;
    private readonly OrchestratorOptions _options = new OrchestratorOptions()
        .AddReactor("Teller", KeyPrefix.Of("/bank/"), () => null!);

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_nearest_to_the_code_counts()
    {
        string first = File("a.conf", """
            actororchestrator.bank {
              session-ttl = 20s, txn-timeout = 20s, ask-timeout = 20s, request-timeout = 20s
              reactors.Teller.tick-interval = 1s
            }
            """);
        string second = File("b.conf", "actororchestrator.bank { request-timeout = 30s }");
        _options.WithHocon(first).WithHocon(second).SessionTtl = TimeSpan.FromSeconds(10);

        Apply(
            ("ACTORORCHESTRATOR__BANK__TXNTIMEOUT", "40s"),
            ("ACTORORCHESTRATOR__BANK__SESSIONTTL", "40s"),
            ("ACTORORCHESTRATOR__BANK__REACTORS__TELLER__TICK_BURST", "7"));

        Assert.Empty(_options.Faults);
        Assert.Equal([10, 40, 30, 20], new[]
        {
            _options.SessionTtl, _options.Advanced.TxnTimeout, _options.Advanced.RequestTimeout,
            _options.Advanced.AskTimeout,
        }.Select(time => time.TotalSeconds));
        Assert.Equal(TimeSpan.FromSeconds(1), _options.Reactors[0].Options.TickInterval);
        Assert.Equal(7, _options.Reactors[0].Options.Advanced.TickBurst);
    }

    [Fact]
    public void A_section_may_be_a_substitution()
    {
        _options.WithHocon(File("a.conf", """
            slow { tick-interval = 3s }
            actororchestrator.bank.reactors.Teller = ${slow}
            """));

        Apply();

        Assert.Empty(_options.Faults);
        Assert.Equal(TimeSpan.FromSeconds(3), _options.Reactors[0].Options.TickInterval);
    }

    [Fact]
    public void What_is_not_understood_is_told_with_its_source()
    {
        string file = File("a.conf", """
            actororchestrator.bank {
              campain-rate = 2
              session-ttl = 20
              root = bank
              reactors.Taller.tick-burst = 3
              reactors.Teller.tick-brust = 3
              reactors.Teller { colour = green }
              election = null
            }
            """);
        _options.WithHocon(file);

        Apply(("ACTORORCHESTRATOR__BANK__SESIONTTL", "1s"), ("ACTORORCHESTRATOR__OTHER__ANY", "1s"));

        Assert.Equal(
            [
                "AO-CFG-0001 election () has no value. Set one, or remove the key.",
                "AO-CFG-0001 session-ttl = 20 () has no unit. Use 20ms or 20s.",
                "AO-CFG-0002 Taller () is not a reactor. Did you mean Teller?",
                "AO-CFG-0002 campain-rate () is not a key. Did you mean campaign-rate?",
                "AO-CFG-0002 colour () is not a key. All keys are listed in hocon/reference.conf.",
                "AO-CFG-0002 sesionttl (ACTORORCHESTRATOR__BANK__SESIONTTL) is not a key. Did you mean session-ttl?",
                "AO-CFG-0002 tick-brust () is not a key. Did you mean tick-burst?",
                "AO-CFG-0003 root = bank () is not a prefix. Use \"/bank/\".",
            ],
            Faults(file));
    }

    [Theory]
    [InlineData("actororchestrator.bnak { }", "; it has: bnak.")]
    [InlineData("session-ttl = 1s", ". Put actororchestrator.bank { } around the options.")]
    public void A_file_that_says_nothing_is_a_mistake(string text, string fault)
    {
        string file = File("a.conf", text);
        _options.WithHocon(file);

        Apply();

        Assert.Equal([$"AO-CFG-0002  has no section actororchestrator.bank{fault}"], Faults(file));
    }

    [Fact]
    public void A_file_that_cannot_be_read_is_named()
    {
        _options.WithHocon(File("a.conf", "a = ${b}")).WithHocon("missing.conf");

        Apply();

        Assert.Equal(["AO-CFG-0007", "AO-CFG-0007"], _options.Faults.Select(fault => fault.Code));
        Assert.StartsWith("missing.conf is neither in ", _options.Faults[0].Text, StringComparison.Ordinal);
        Assert.Contains("a.conf cannot be read: ", _options.Faults[1].Text, StringComparison.Ordinal);
    }

    private string File(string name, string text)
    {
        string path = Path.Combine(_folder, name);
        System.IO.File.WriteAllText(path, text);
        return path;
    }

    private void Apply(params (string Name, string Value)[] variables)
    {
        var table = new Hashtable();
        foreach ((string name, string value) in variables)
        {
            table[name] = value;
        }

        OptionLayers.Apply("bank", _options, table);
    }

    private IEnumerable<string> Faults(string file) => _options.Faults
        .Select(fault => $"{fault.Code} {fault.Text.Replace(file, "", StringComparison.Ordinal)}")
        .Order(StringComparer.Ordinal);
}
