using System.Collections;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.Tests.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Tests.Configuration;

/// <summary>
/// Goal: what a host is configured by counts for its orchestrators, in any usual spelling; a mistake is told with its
/// file, and once. Method: JSON, command lines and variables as hosts read them.
/// </summary>
public sealed class HostConfigurationTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ao-").FullName;
    private readonly OrchestratorOptions _options = new OrchestratorOptions()
        .AddReactor("Teller", KeyPrefix.Of("/bank/"), () => null!);

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("SessionTtl")]
    [InlineData("sessionTtl")]
    [InlineData("session-ttl")]
    [InlineData("session_ttl")]
    [InlineData("SESSIONTTL")]
    public void A_name_may_be_spelt_as_people_do(string key)
    {
        Apply(Json($$"""{ "ActorOrchestrator": { "Bank": { "{{key}}": "20s" } } }"""));

        Assert.Empty(_options.Faults);
        Assert.Equal(TimeSpan.FromSeconds(20), _options.SessionTtl);
    }

    [Fact]
    public void Numbers_and_booleans_of_JSON_are_understood()
    {
        Apply(Json("""
            {
              "ActorOrchestrator": {
                "bank": {
                  "CampaignRate": 0.5,
                  "StopHostOnFailure": false,
                  "Reactors": { "teller": { "TickBurst": 7, "WriteIdentical": true, "Isolation": "write-set" } }
                }
              }
            }
            """));

        Assert.Empty(_options.Faults);
        Assert.Equal((0.5, false), (_options.Advanced.CampaignRate, _options.Advanced.StopHostOnFailure));
        ReactorOptions teller = _options.Reactors[0].Options;
        Assert.Equal((7, true), (teller.Advanced.TickBurst, teller.Advanced.WriteIdentical));
    }

    [Fact]
    public void All_mistakes_are_told_with_their_file_and_path()
    {
        Apply(Json("""
            {
              "ActorOrchestrator": {
                "AskTimeout": "5s",
                "bank": {
                  "SessionTtl": 20,
                  "TxnTimeout": ["5s"],
                  "DrainTimeout": { "Seconds": 5 },
                  "TakeoverDelay": null,
                  "CampainRate": 1,
                  "Reactors": { "Taller": { "TickBurst": 1 }, "Teller": { "TickBrust": 1 } }
                },
                "other": { "Anything": "goes" }
              }
            }
            """));

        Assert.Equal(
            [
                "AO-CFG-0001 ask-timeout (appsettings.json, ActorOrchestrator:AskTimeout) belongs to no orchestrator. "
                    + "Move it below bank.",
                "AO-CFG-0002 campain-rate (appsettings.json, ActorOrchestrator:bank:CampainRate) is not a key. "
                    + "Did you mean campaign-rate?",
                "AO-CFG-0001 drain-timeout (appsettings.json, ActorOrchestrator:bank:DrainTimeout) is a section "
                    + "or a list. Use a single value.",
                "AO-CFG-0002 Taller (appsettings.json, ActorOrchestrator:bank:Reactors:Taller) is not a reactor. "
                    + "Did you mean Teller?",
                "AO-CFG-0002 tick-brust (appsettings.json, ActorOrchestrator:bank:Reactors:Teller:TickBrust) "
                    + "is not a key. Did you mean tick-burst?",
                "AO-CFG-0001 session-ttl = 20 (appsettings.json, ActorOrchestrator:bank:SessionTtl) has no unit. "
                    + "Use 20ms or 20s.",
                "AO-CFG-0001 takeover-delay (appsettings.json, ActorOrchestrator:bank:TakeoverDelay) has no value. "
                    + "Set one, or remove the key.",
                "AO-CFG-0001 txn-timeout (appsettings.json, ActorOrchestrator:bank:TxnTimeout) is a section "
                    + "or a list. Use a single value.",
            ],
            _options.Faults.OrderBy(fault => fault.Source!.Name, StringComparer.Ordinal)
                .Select(fault => $"{fault.Code} {fault.Text}"));
    }

    [Fact]
    public void The_later_place_counts_however_the_name_is_spelt()
    {
        Apply(Json("""{ "ActorOrchestrator": { "bank": { "session-ttl": "20s", "TxnTimeout": "20s" } } }""")
            .AddCommandLine(["--ActorOrchestrator:bank:SessionTtl=30s"]));

        Assert.Empty(_options.Faults);
        Assert.Equal(
            [30, 20], new[] { _options.SessionTtl, _options.Advanced.TxnTimeout }.Select(time => time.TotalSeconds));
    }

    [Fact]
    public void A_variable_outweighs_the_host_and_is_not_told_twice()
    {
        Apply(
            Json("""{ "ActorOrchestrator": { "bank": { "TxnTimeout": "20s", "AskTimeout": "20" } } }""")
                .AddInMemoryCollection(
                [
                    new("ACTORORCHESTRATOR:BANK:SESSIONTTL", "5"), new("ACTORORCHESTRATOR:BANK:TXNTIMEOUT", "30s"),
                    new("ACTORORCHESTRATOR:BANK:REACTORS", "ignored"), new("ACTORORCHESTRATOR:SESSIONTTL", "ignored"),
                ]),
            ("ACTORORCHESTRATOR__BANK__SESSIONTTL", "5"), ("ACTORORCHESTRATOR__BANK__TXNTIMEOUT", "30s"),
            ("ACTORORCHESTRATOR__BANK__REACTORS", "ignored"), ("ACTORORCHESTRATOR__SESSIONTTL", "ignored"));

        Assert.Equal(TimeSpan.FromSeconds(30), _options.Advanced.TxnTimeout);
        Assert.Equal(
            [
                "session-ttl = 5 (ACTORORCHESTRATOR__BANK__SESSIONTTL) has no unit. Use 5ms or 5s.",
                "ask-timeout = 20 (appsettings.json, ActorOrchestrator:bank:AskTimeout) has no unit. "
                    + "Use 20ms or 20s.",
            ],
            _options.Faults.Select(fault => fault.Text));
    }

    [Fact]
    public void A_command_line_that_is_added_twice_is_told_once()
    {
        string[] args = ["--ActorOrchestrator:bank:SessionTtl=20"];

        Apply(new ConfigurationBuilder().AddCommandLine(args).AddCommandLine(args));

        Assert.Single(_options.Faults);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_host_reads_its_appsettings(bool isWithAkka)
    {
        File("appsettings.json", """{ "ActorOrchestrator": { "bank": { "SessionTtl": "1s", "AskTimeout": 3 } } }""");
        using IHost host = new HostBuilder()
            .ConfigureAppConfiguration(app => app.SetBasePath(_folder).AddJsonFile("appsettings.json"))
            .ConfigureServices(services => Hosts.AddBank(services, isWithAkka))
            .Build();

        OptionsValidationException refused =
            await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync());

        Assert.Equal(
            [
                "Configuration of orchestrator \"bank\" is not usable (2 errors):",
                "AO-CFG-0001  ask-timeout = 3 (appsettings.json, ActorOrchestrator:bank:AskTimeout) has no unit. "
                    + "Use 3ms or 3s.",
                "AO-CFG-0001  session-ttl = 1 s (appsettings.json, ActorOrchestrator:bank:SessionTtl) is below 2 s. "
                    + "Allowed: 2 s to 1 h, in whole seconds; 10 s is the default.",
            ],
            refused.Message.Split("\n  "));
    }

    private string File(string name, string text)
    {
        string path = Path.Combine(_folder, name);
        System.IO.File.WriteAllText(path, text);
        return path;
    }

    private IConfigurationBuilder Json(string text)
    {
        File("appsettings.json", text);
        return new ConfigurationBuilder().SetBasePath(_folder).AddJsonFile("appsettings.json");
    }

    private void Apply(IConfigurationBuilder host, params (string Name, string Value)[] variables)
    {
        var table = new Hashtable();
        foreach ((string name, string value) in variables)
        {
            table[name] = value;
        }

        OptionLayers.Apply("bank", _options, table, host.Build());
    }
}
