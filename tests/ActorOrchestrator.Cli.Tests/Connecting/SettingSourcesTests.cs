using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Tests.Connecting;

/// <summary>
/// Goal: of several places that say a setting the nearest one counts, and a wrong value says where it stands.
/// Method: the places are texts.
/// </summary>
public sealed class SettingSourcesTests
{
    [Theory]
    [InlineData("http://a:1", "http://b:1", "endpoints = http://c:1", "http://d:1", "http://a:1", "--endpoints")]
    [InlineData(null, "http://b:1", "endpoints = http://c:1", "http://d:1", "http://b:1", "AO_ENDPOINTS")]
    [InlineData(null, null, "# mine\nendpoints = http://c:1\n", "http://d:1", "http://c:1", "the profile")]
    [InlineData(null, "", "#endpoints=x", "http://d:1", "http://d:1", ".ao/, left by ao dev")]
    [InlineData(null, null, "", null, "http://127.0.0.1:2379", "the default")]
    public void The_nearest_place_counts(
        string? option, string? variable, string profile, string? dev, string endpoints, string from)
    {
        Settings settings = Sources(option, variable, profile, dev).Read(yes: false, dryRun: false);

        Assert.Equal((endpoints, from), (settings.Endpoints.ToString(), settings.EndpointsFrom));
    }

    [Fact]
    public void All_settings_can_stand_in_the_profile()
    {
        const string Profile = """
            output = yaml
            timeout = 1m
            user = root:a#b:c
            cacert = ca.pem
            cert = own.pem
            key = own.key
            """;

        Settings settings = Sources(null, null, Profile, null).Read(yes: true, dryRun: true);

        Assert.Equal((OutputFormat.Yaml, TimeSpan.FromMinutes(1)), (settings.Output, settings.Timeout));
        Assert.Equal(("root", "a#b:c"), (settings.User, settings.Password));
        Assert.Equal(("ca.pem", "own.pem", "own.key"), (settings.CaFile, settings.CertificateFile, settings.KeyFile));
        Assert.Equal((true, true), (settings.Yes, settings.DryRun));
    }

    [Theory]
    [InlineData("endpoints = http://", "endpoints is invalid (from the profile)")]
    [InlineData("output = xml", "output is invalid (from the profile)")]
    [InlineData("output = 7", "output is invalid (from the profile)")]
    [InlineData("timeout = 0s", "timeout is invalid (from the profile)")]
    public void A_wrong_value_says_where_it_stands(string profile, string message)
    {
        CliException refused = Assert.Throws<CliException>(
            () => Sources(null, null, profile, null).Read(yes: false, dryRun: false));

        Assert.Equal(ExitCodes.Usage, refused.Fault.Exit);
        Assert.StartsWith(message, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Lines_that_say_nothing_are_named_without_their_values()
    {
        const string Profile = """
            # mine
            output = yaml

            passwort = secret
            password secret
            colour = red
            """;

        Assert.Equal(
            [
                "Line 4 of the profile is ignored: passwort is not a setting. Did you mean password?",
                "Line 5 of the profile is ignored: it has no '='. Did you mean password?",
                "Line 6 of the profile is ignored: colour is not a setting.",
            ],
            Sources(null, null, Profile, null).ProfileFaults());
    }

    private static SettingSources Sources(string? option, string? variable, string profile, string? dev) => new(
        name => name is "endpoints" ? option : null,
        name => name is "AO_ENDPOINTS" ? variable : null,
        profile,
        dev);
}
