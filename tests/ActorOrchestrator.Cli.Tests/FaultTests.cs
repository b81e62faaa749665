using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Tests;

/// <summary>
/// Goal: whatever goes wrong ends with a code, an explanation and the exit code that scripts know.
/// Method: an etcd that cannot be reached or has no leader, and a mistake in ao itself.
/// </summary>
public sealed class FaultTests
{
    [Fact]
    public void Nobody_reached_is_3_and_says_who_named_the_endpoints()
    {
        var ao = new AoOnModel();
        ao.Etcd.Stop("model-1");

        AoOnModel.Result answer = ao.Run("kv", "get", "/a");

        Assert.Equal(ExitCodes.Unreachable, answer.Exit);
        Assert.StartsWith("AO-ETC-0620  No endpoint was reached.", answer.Error, StringComparison.Ordinal);
        Assert.Contains("from AO_ENDPOINTS", answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_member_with_an_alarm_answers_and_is_not_healthy()
    {
        var ao = new AoOnModel();
        ao.Etcd.RaiseAlarm(AlarmType.Nospace);

        AoOnModel.Result answer = ao.Run("endpoint", "health", "-o", "plain");

        Assert.Equal(ExitCodes.Unhealthy, answer.Exit);
        Assert.EndsWith("\talarms: NOSPACE\n", answer.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void A_leader_whose_key_is_deleted_ends_with_an_error()
    {
        var ao = new AoOnModel();
        IEtcdClient somebody = ao.Etcd.CreateClient("somebody");
        using ITimer later = ao.Etcd.Time.CreateTimer(
            _ => _ = somebody.Kv.DeleteAsync(KeyRange.Prefix("/e/")).AsTask(),
            null,
            TimeSpan.FromSeconds(5),
            Timeout.InfiniteTimeSpan);

        AoOnModel.Result answer = ao.Run("election", "campaign", "/e", "me");

        Assert.Equal(ExitCodes.Failed, answer.Exit);
        Assert.Contains("AO-CLI-9022", answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_mistake_in_ao_is_an_error_with_details_and_no_crash()
    {
        var fault = Fault.Of(new InvalidOperationException("Two and two is five"));

        string text = FaultText.Of(fault, OutputFormat.Table, new Screen(80, Colours: true));

        Assert.StartsWith(
            "\e[31mAO-CLI-9000\e[0m  Something unexpected happened.\n             Two and two is five.\n",
            text,
            StringComparison.Ordinal);
        Assert.EndsWith("System.InvalidOperationException: Two and two is five\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void What_a_terminal_would_obey_is_written_out_in_errors_too()
    {
        AoOnModel.Result answer = new AoOnModel().Run("kv", "get", "/a", "/b", "\e[2Jgone\r\nAO-ETC-0000  forged");

        Assert.Contains("\\x1b[2Jgone\\x0d\\x0aAO-ETC-0000", answer.Error, StringComparison.Ordinal);
        Assert.DoesNotContain('\e', answer.Error);
        Assert.DoesNotContain('\r', answer.Error);
    }
}
