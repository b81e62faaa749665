using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Cli.Tests.Commands;

/// <summary>
/// Goal: a confirmed command deletes what its preview showed, or asks again.
/// Method: another key is put while the person is asked for the first time.
/// </summary>
public sealed class ConfirmationTests
{
    private const string Jobs = "/app/__ao__/jobs/";
    private const string DeadLetters = $"{Jobs}inbox/k/a/d/";
    private const string Entry = """{"version":1,"type":"T","storedAt":"2000-01-01T00:00:00Z"}""" + "\n{}";

    private readonly AoOnModel _ao = new() { Person = "y" };
    private int _questions;

    public ConfirmationTests()
    {
        _ao.Run("kv", "put", $"{Jobs}plan/spec/k/a", "{\"paused\":true}\n{}");
        _ao.Run("kv", "put", $"{Jobs}cursor/k/a/tail", "");
        _ao.Run("kv", "put", $"{DeadLetters}01-1", Entry);
        _ao.WhileAsked = async () =>
        {
            if (++_questions == 1)
            {
                await using IEtcdClient etcd = _ao.Etcd.CreateClient("test");
                await etcd.Kv.PutAsync($"{DeadLetters}02-1", Entry);
            }
        };
    }

    [Theory]
    [InlineData("k/a", "--all")]
    [InlineData("k", "--all-jobs")]
    public void A_dead_letter_that_arrives_during_the_question_is_not_discarded(string name, string which)
    {
        string said = _ao.Run("inbox", "discard", name, which, "--root", "/app/").Out;

        Assert.Equal($"1 dead letter of {name} is discarded.\n", said);
        Assert.Contains("02-1", _ao.Run("kv", "get", DeadLetters, "--prefix").Out, StringComparison.Ordinal);
    }

    [Fact]
    public void The_preview_does_not_promise_to_cancel_the_reminder_of_a_schedule()
    {
        _ao.Run("kv", "put", $"{Jobs}plan/spec/ao.schedules/s", "{}\n{}");

        AoOnModel.Result result = _ao.Run("inbox", "cancel", "ao.schedules/s", "next", "--dry-run", "--root", "/app/");

        Assert.Contains("AO-JOB-0341", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_key_that_gets_another_value_during_the_question_is_shown_again()
    {
        _ao.Run("kv", "put", $"{DeadLetters}02-1", "old");

        AoOnModel.Result result = _ao.Run("kv", "del", $"{DeadLetters}02-1");

        Assert.Equal((0, 2), (result.Exit, _questions));
    }

    [Theory]
    [InlineData("2 keys will be deleted", "kv", "del", DeadLetters, "--prefix")]
    [InlineData("2 dead letters", "job", "delete", "k/a", "--root", "/app/")]
    public void A_deletion_that_has_grown_during_the_question_asks_again(string second, params string[] command)
    {
        AoOnModel.Result result = _ao.Run(command);

        Assert.Equal((0, 2), (result.Exit, _questions));
        Assert.Contains(second, result.Error, StringComparison.Ordinal);
    }
}
