using System.Text.Json.Nodes;

namespace ActorOrchestrator.Cli.Tests.Commands;

/// <summary>
/// Goal: people see users' text escaped once, and programs get ids exactly.
/// Method: the keys of entities are written by hand, as a member would.
/// </summary>
public sealed class UserTextOutputTests
{
    private const string Entities = "/app/__ao__/jobs/entity/";

    private readonly AoOnModel _ao = new() { ["AO_ROOT"] = "/app/", Width = 300 };

    public UserTextOutputTests() =>
        _ao.Run("kv", "put", $"{Entities}kind/accounts", """{"version":1,"hash":"sha256-48","partitions":32}""");

    [Theory]
    [InlineData("table")]
    [InlineData("plain")]
    public void Different_ids_never_print_alike(string format)
    {
        foreach (string id in (string[])["a%0Ab", @"a\nb", @"a\x0ab", "b\u202e1"])
        {
            _ao.Run("kv", "put", $"{Entities}state/accounts/{id}", "\n+{}");
        }

        string[] lines = _ao.Run("entity", "list", "accounts", "-o", format).Out.TrimEnd().Split('\n');

        Assert.Equal([@"a\x0ab", @"a\nb", @"a\x5cx0ab", @"b\u202e1"], lines[^4..]);
    }

    [Fact]
    public void The_escapes_in_the_JSON_of_a_state_are_not_escaped_again()
    {
        _ao.Run("kv", "put", $"{Entities}state/accounts/a", "\n+" + """{"note":"\u2028\n"}""");

        string shown = _ao.Run("entity", "show", "accounts/a").Out;

        Assert.Contains("""{"note":"\u2028\n"}""", shown, StringComparison.Ordinal);
    }

    [Fact]
    public void An_error_has_the_escaped_id_for_people_and_the_exact_id_in_JSON()
    {
        const string Name = "accounts/a\e\u202e";

        string forPeople = _ao.Run("entity", "show", Name).Error;
        var forPrograms = JsonNode.Parse(_ao.Run("entity", "show", Name, "-o", "json").Error);

        Assert.Contains(@"accounts/a\x1b\u202e has", forPeople, StringComparison.Ordinal);
        Assert.Contains(Name, $"{forPrograms!["message"]}", StringComparison.Ordinal);
    }

    [Fact]
    public void The_text_of_an_alert_is_escaped_once()
    {
        const string Header =
            """{"version":1,"type":"T","storedAt":"2026-01-01T00:00:00Z","entity":"a\u001b\u202e","error":"No."}""";
        _ao.Run("kv", "put", $"{Entities}inbox/accounts/%*/d/000049915e0d7d4b/01-1", Header + "\n{}");

        string plain = _ao.Run("status", "--alerts", "-o", "plain").Out;
        JsonArray alerts = JsonNode.Parse(_ao.Run("status", "--alerts", "-o", "json").Out)!.AsArray();

        const string Shown = @"such as one for a\x1b\u202e.";
        Assert.Contains(Shown, plain, StringComparison.Ordinal);
        Assert.Contains(alerts, alert => $"{alert!["text"]}".Contains(Shown, StringComparison.Ordinal));
    }
}
