using ActorOrchestrator.Entities;

namespace ActorOrchestrator.Cli.Tests.Commands;

/// <summary>Goal: <c>ao inbox list</c> reaches every entity with a dead letter. Method: keys by hand.</summary>
public sealed class InboxListTests
{
    private const string Entities = "/app/__ao__/jobs/entity/";

    [Fact]
    public void All_entities_with_dead_letters_are_listed_or_counted()
    {
        var ao = new AoOnModel { ["AO_ROOT"] = "/app/" };
        ao.Run("kv", "put", $"{Entities}kind/k", EntityKeys.LayoutOf(32));
        foreach (string id in Enumerable.Range(0, 60).Select(number => $"e{number}"))
        {
            ao.Run(
                "kv", "put", $"{Entities}inbox/k/%*/d/{EntityInboxKeys.KeyPrefixOf(id)}01-1",
                $$"""{"version":1,"type":"T","storedAt":"2000-01-01T00:00:00Z","entity":"{{id}}"}""" + "\n{}");
        }

        Assert.Equal(60, ao.Run("inbox", "list", "-o", "plain").Out.Count(letter => letter is '\n'));
        Assert.Contains("the first 2 of 60", ao.Run("inbox", "list", "--limit", "2").Error, StringComparison.Ordinal);
    }
}
