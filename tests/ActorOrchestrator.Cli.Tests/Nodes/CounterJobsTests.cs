using ActorOrchestrator.Cli.Nodes;

namespace ActorOrchestrator.Cli.Tests.Nodes;

/// <summary>
/// Goal: a member of the demo does not exit because etcd is slow while the member stores the sample's jobs.
/// Method: a put that fails as the etcd client does.
/// </summary>
public sealed class CounterJobsTests
{
    private int _attempts;

    [Theory]
    [InlineData("AO-ETC-0620", ErrorClass.Transient)]
    [InlineData("AO-ETC-0580", ErrorClass.Transient)]
    [InlineData("AO-ETC-0621", ErrorClass.Ambiguous)]
    public async Task A_put_is_retried_if_etcd_is_not_reached_or_has_no_leader_or_answers_late(
        string code, ErrorClass errorClass)
    {
        await CounterJobs.RetryAsync(() => PutAsync(code, errorClass, failures: 2));

        Assert.Equal(3, _attempts);
    }

    [Theory]
    [InlineData("AO-ETC-0620", ErrorClass.Transient, Limits.CounterPuts)]
    [InlineData("AO-ETC-0000", ErrorClass.Permanent, 1)]
    public async Task A_failure_that_lasts_is_reported(string code, ErrorClass errorClass, int attempts)
    {
        await Assert.ThrowsAsync<JobException>(
            () => CounterJobs.RetryAsync(() => PutAsync(code, errorClass, failures: int.MaxValue)));

        Assert.Equal(attempts, _attempts);
    }

    private Task PutAsync(string code, ErrorClass errorClass, int failures)
    {
        _attempts++;
        if (_attempts > failures)
        {
            return Task.CompletedTask;
        }

        var cause = new EtcdException(code, GrpcStatusCode.Unavailable, "failed", errorClass, default, "It failed.");
        return Task.FromException(new JobException(JobException.StoreFailedCode, cause.Message, cause: cause));
    }
}
