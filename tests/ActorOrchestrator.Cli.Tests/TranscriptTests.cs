using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.Cli.Tests;

/// <summary>
/// Goal: what people type and see, and what scripts rely on: output, notes and exit codes of the verbs.
/// Method: transcripts on an etcd in memory. <c>"text" | ao …</c> pipes text in; <c>y | ao …</c> is a person who
/// answers; <c>NAME=value</c> sets the environment; <c>!</c> is standard error.
/// </summary>
public sealed class TranscriptTests
{
    [Theory]
    [InlineData("kv.txt")]
    [InlineData("txn.txt")]
    [InlineData("watch.txt")]
    [InlineData("lease.txt")]
    [InlineData("lease-holders.txt")]
    [InlineData("feed.txt")]
    [InlineData("feed-wait.txt")]
    [InlineData("job.txt")]
    [InlineData("entity.txt")]
    [InlineData("inbox.txt")]
    [InlineData("schedule.txt")]
    [InlineData("election.txt")]
    [InlineData("endpoint.txt")]
    [InlineData("grammar.txt")]
    [InlineData("confirm.txt")]
    [InlineData("cluster.txt")]
    [InlineData("etcd.txt")]
    public void What_is_typed_is_answered_as_written(string transcript)
    {
        var ao = new AoOnModel();
        Transcript.Run(transcript, words => Handle(ao, Words.Split(string.Join(' ', words)))
            .Replace("\n\n", "\n(empty line)\n", StringComparison.Ordinal));
    }

    [Fact]
    public void Members_alarms_and_space_are_looked_after()
    {
        var ao = new AoOnModel(members: 3);
        ao.Etcd.Time.Run(async () =>
        {
            await using IEtcdClient etcd = ao.Etcd.CreateClient("test");
            await etcd.Maintenance.AlarmAsync(new AlarmRequest
            {
                Action = AlarmRequest.Types.AlarmAction.Activate,
                Alarm = AlarmType.Nospace,
                MemberID = ao.Etcd.Members[0].Id,
            });
        });
        Transcript.Run("store.txt", words => Handle(ao, Words.Split(string.Join(' ', words))));
    }

    [Theory]
    [InlineData("0")]
    [InlineData("4")]
    public void Keys_without_values_are_shown_with_their_leases_also_on_etcd_3_7(string revision)
    {
        string[] shown = [.. ((string[])["3.6.17", "3.7.4"]).Select(version =>
        {
            var ao = new AoOnModel(version: version);
            ao.Etcd.Time.Run(async () =>
            {
                await using IEtcdClient etcd = ao.Etcd.CreateClient("test");
                await etcd.Lease.GrantAsync(new LeaseGrantRequest { ID = 0xabcd, TTL = 600 });
                await etcd.Kv.PutAsync("/a", "1");
                await etcd.Kv.PutAsync("/b", "1");
                await etcd.Kv.PutAsync(new PutRequest { Key = KeyRange.Single("/c").Key, Lease = 0xabcd });
            });
            return ao.Run("kv", "get", "/", "--prefix", "--keys-only", "--order", "DESCEND", "--rev", revision)
                .ToString();
        })];

        Assert.Contains("abcd", shown[0], StringComparison.Ordinal);
        Assert.Equal(shown[0], shown[1]);
    }

    private static string Handle(AoOnModel ao, ImmutableArray<string> words)
    {
        (ao.Person, ao.Input) = (null, "");
        switch (words)
        {
            case ["y" or "n", "|", "ao", .. var asked]:
                ao.Person = words[0];
                return ao.Run([.. asked]).ToString();
            case [var input, "|", "ao", .. var piped]:
                ao.Input = input;
                return ao.Run([.. piped]).ToString();
            case ["ao", .. var typed]:
                return ao.Run([.. typed]).ToString();
            case [var set] when set.Split('=') is [var name, var value]:
                ao[name] = value;
                return "(nothing)";
            default:
                throw new ArgumentException($"Unknown command '{string.Join(' ', words)}'.", nameof(words));
        }
    }
}
