using System.Collections;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.Hosting;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Tests.Configuration;

/// <summary>
/// Goal: everything that is wrong with a configuration is told at once, with its place, what is allowed, what to type.
/// Method: options with one mistake or with many; each message is compared as a whole.
/// </summary>
public sealed class OrchestratorOptionsValidatorTests
{
    [Fact]
    public void The_defaults_are_usable()
    {
        OrchestratorOptions options = Bank();

        Assert.Null(Message(options));
    }

    [Fact]
    public void Everything_is_told_at_once()
    {
        OrchestratorOptions options = Bank(reactor => reactor.TickInterval = TimeSpan.Zero);
        options.SessionTtl = TimeSpan.FromMilliseconds(500);
        options.Election = "owner/";
        OptionLayers.Apply("bank", options, new Hashtable
        {
            ["ACTORORCHESTRATOR__BANK__CAMPAIGNBURST"] = "11",
            ["ACTORORCHESTRATOR__BANK__CAMPAINRATE"] = "1",
        });

        Assert.Equal(
            [
                "Configuration of orchestrator \"bank\" is not usable (5 errors):",
                "AO-CFG-0001  campaign-burst = 11 (ACTORORCHESTRATOR__BANK__CAMPAIGNBURST) is above 10. "
                    + "Allowed: 1 to 10; 2 is the default.",
                "AO-CFG-0002  campainrate (ACTORORCHESTRATOR__BANK__CAMPAINRATE) is not a key. "
                    + "Did you mean campaign-rate?",
                "AO-CFG-0003  election = \"owner/\" (code) is not a path of a key. "
                    + "Write it with one slash before each segment: \"/owner\".",
                "AO-CFG-0001  session-ttl = 500 ms (code) is below 2 s. "
                    + "Allowed: 2 s to 1 h, in whole seconds; 10 s is the default.",
                "AO-CFG-0001  reactors.Teller.tick-interval = 0 s (code) is below 1 ms. "
                    + "Allowed: 1 ms to 1 h; 50 ms is the default.",
            ],
            Message(options)!.Split("\n  "));
    }

    public static TheoryData<string, Action<OrchestratorOptions>> Mistakes => new()
    {
        { "AO-CFG-0001  There are 0 reactors. Allowed: 1 to 64.", o => o.Reactors.Clear() },
        { "AO-CFG-0005  Several reactors are called Teller.", o => Add(o, "Teller", "/other/") },
        { "AO-CFG-0005  Several inputs are called x.", o => o.AddInput("x", Codec.Utf8).AddInput("x", Codec.Int64) },
        { "AO-CFG-0005  Several actors are called x.", o => o.AddActor("x", _ => null!).AddActor("x", _ => null!) },
        { "AO-CFG-0004  The prefix /bank/__ao__/x/ of Spy lies in __ao__", o => Add(o, "Spy", "/bank/__ao__/x/") },
        { "AO-CFG-0001  member-id = \"a/b\" (code) is not a segment of a key.", o => o.MemberId = "a/b" },
        {
            "AO-CFG-0003  reserved-path = \"/x\" (code) is not a path below a prefix.",
            o => o.Advanced.ReservedPath = "/x"
        },
        { "AO-CFG-0003  members = \"/\" (code) is not a path of a key.", o => o.Advanced.Members = "/" },
        { "AO-CFG-0001  AddMigration(to: 2) leads beyond schema-version = 1.", o => o.AddMigration(2, _ => []) },
        {
            "AO-CFG-0001  lease-margin = 6 s (code) is above session-ttl / 2. Allowed: 200 ms to session-ttl / 2.",
            o => o.Advanced.LeaseMargin = TimeSpan.FromSeconds(6)
        },
        {
            "AO-CFG-0001  takeover-delay = 11 s (code) is above session-ttl. Allowed: 0 s to session-ttl;",
            o => o.Advanced.TakeoverDelay = TimeSpan.FromSeconds(11)
        },
        {
            "AO-CFG-0001  session-ttl = 2500 ms (code) is not in whole seconds.",
            o => o.SessionTtl = TimeSpan.FromSeconds(2.5)
        },
        {
            "AO-CFG-0001  schema-version = 0 (code) is below 1. Allowed: 1 at least; 1 is the default.",
            o => o.Advanced.SchemaVersion = 0
        },
        {
            "AO-CFG-0001  reactors.Teller.watch-silent = 10 s (default) is not above watch-idle.",
            o => o.Reactors[0].Options.Advanced.WatchIdle = TimeSpan.FromSeconds(10)
        },
        {
            "AO-CFG-0001  reactors.Teller.tick-interval = infinite (code) has no end.",
            o => o.Reactors[0].Options.TickInterval = Timeout.InfiniteTimeSpan
        },
    };

    [Theory]
    [MemberData(nameof(Mistakes))]
    public void A_mistake_is_told_with_what_is_allowed(string expected, Action<OrchestratorOptions> mistake)
    {
        OrchestratorOptions options = Bank();

        mistake(options);

        Assert.Contains(expected, Message(options)!.Split("\n  ")[1], StringComparison.Ordinal);
    }

    [Fact]
    public void An_idle_reactor_may_wait_for_ever() =>
        Assert.Null(Message(Bank(reactor => reactor.Advanced.IdleTickInterval = Timeout.InfiniteTimeSpan)));

    [Fact]
    public void An_orchestrator_of_ones_own_is_checked_alike()
    {
        var options = new OrchestratorOptions();

        OptionsValidationException refused = Assert.Throws<OptionsValidationException>(
            () => new Orchestrator("bank", options, services: null));

        Assert.Contains("AO-CFG-0008  No etcd is chosen.", refused.Message, StringComparison.Ordinal);
        Assert.Contains("AO-CFG-0001  There are 0 reactors.", refused.Message, StringComparison.Ordinal);
    }

    private static OrchestratorOptions Bank(Action<ReactorOptions>? reactor = null) => new OrchestratorOptions()
        .UseEtcd("http://127.0.0.1:2379")
        .AddReactor("Teller", KeyPrefix.Of("/bank/"), () => null!, configure: reactor);

    private static void Add(OrchestratorOptions options, string name, string prefix) =>
        options.AddReactor(name, KeyPrefix.Of(prefix), () => null!);

    private static string? Message(OrchestratorOptions options) =>
        new OrchestratorOptionsValidator().Validate("bank", options).FailureMessage;
}
