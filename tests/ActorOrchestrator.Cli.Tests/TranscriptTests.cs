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
    [InlineData("election.txt")]
    [InlineData("endpoint.txt")]
    [InlineData("grammar.txt")]
    [InlineData("confirm.txt")]
    [InlineData("cluster.txt")]
    [InlineData("etcd.txt")]
    public void What_is_typed_is_answered_as_written(string transcript)
    {
        var ao = new AoOnModel();
        Transcript.Run(transcript, words => Handle(ao, Words.Split(string.Join(' ', words))));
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
