using System.Diagnostics;

namespace ActorOrchestrator.Tests.Jobs.Contract;

/// <summary>
/// Goal: an actor behaves the same under <c>TestJob</c>, under <c>TestHosts</c> and in real processes.
/// Method: each of the three runs these tests, with one <see cref="ContractWorker"/>.
/// </summary>
public abstract class JobContract : IAsyncLifetime
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-contract-");

    protected string Folder => _folder.FullName;

    private string[] Journal
    {
        get
        {
            using var file = new StreamReader(File.Open(
                Path.Combine(Folder, "journal"), FileMode.OpenOrCreate, FileAccess.Read, FileShare.ReadWrite));
            return file.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        }
    }

    public abstract Task InitializeAsync();

    public virtual Task DisposeAsync()
    {
        _folder.Delete(recursive: true);
        return Task.CompletedTask;
    }

    [Fact]
    public async Task The_sender_of_a_message_that_throws_gets_the_error_and_the_messages_behind_it_are_handled()
    {
        Task<string> bad = AskAsync("wait and throw");
        await SendNumbersAsync(20);

        await ReleaseAsync();

        JobException failure = await Assert.ThrowsAsync<JobException>(() => bad);
        Assert.Equal(("System.InvalidOperationException", true), (failure.ExceptionType, failure.IsOutcomeUnknown));
        Assert.Equal("20", await AskAsync("count"));
        Assert.Equal(Numbers(20), Journal);
    }

    [Fact]
    public async Task Bad_requests_restart_the_actor_without_backoff()
    {
        for (int round = 1; round <= 4; round++)
        {
            Assert.Equal($"{round}", await AskAsync("good", round));
            await Assert.ThrowsAsync<JobException>(() => AskAsync("throw"));
        }

        Assert.Equal("0", await AskAsync("count"));
    }

    [Fact]
    public async Task A_decider_can_keep_the_actor_and_its_state()
    {
        await AskAsync("good");

        JobException failure = await Assert.ThrowsAsync<JobException>(() => AskAsync("tolerated"));

        Assert.Equal(("System.FormatException", "1"), (failure.ExceptionType, await AskAsync("count")));
    }

    [Fact]
    public async Task Stashed_messages_survive_a_restart_in_order()
    {
        await SendAsync("stash");
        await SendNumbersAsync(5);

        await SendAsync("throw");

        Assert.Equal("5", await AskAsync("count"));
        Assert.Equal(Numbers(5), Journal);
    }

    [Fact]
    public async Task A_lost_job_finishes_its_handler_and_begins_no_other_message()
    {
        await SendAsync("hold");
        Task<string> behind = AskAsync("good", 1);
        await SendAsync("good", 2);
        await RealTime.UntilAsync(() => Journal is ["entered"]);

        await LoseAsync();

        JobException failure = await Assert.ThrowsAsync<JobException>(() => behind);
        Assert.Equal(("AO-JOB-0321", false), (failure.Code, failure.IsOutcomeUnknown));
        await RealTime.Eventually(() => Assert.Equal(["entered", "left"], Journal));
    }

    [Fact]
    public async Task A_message_that_a_graceful_stop_leaves_is_handled_by_the_next_owner_or_reported()
    {
        await SendAsync("hold");
        Task<string>[] asked = [.. Enumerable.Range(1, 10).Select(number => AskAsync("good", number))];
        await SendAsync("wait");
        await RealTime.UntilAsync(() => Journal is ["entered"]);
        await ReleaseAsync();

        bool hasNextOwner = await StopAsync();

        foreach (Task<string> ask in asked)
        {
            Exception? failure = await Record.ExceptionAsync(() => ask);
            bool isReported = failure is JobException { IsOutcomeUnknown: false };
            Assert.True(hasNextOwner ? failure is null : isReported, $"{failure}");
        }

        Assert.Equal(["entered", "left", .. Numbers(hasNextOwner ? 10 : 0)], Journal);
    }

    [Fact]
    public async Task The_trace_of_the_sender_continues_in_its_handler_and_in_no_other()
    {
        Task<string> traced;
        string trace;
        using (Activity span = new Activity("request").Start())
        {
            (traced, trace) = (AskAsync("trace"), $"{span.TraceId}");
        }

        Assert.Equal((trace, ""), (await traced, await AskAsync("trace")));
    }

    protected abstract Task<string> AskAsync(string what, int number = 0);

    /// <summary>Completes when the message and all earlier ones are in the job's mailbox.</summary>
    protected abstract Task SendAsync(string what, int number = 0);

    /// <summary>Ends the session of the job's process.</summary>
    protected abstract Task LoseAsync();

    /// <summary>Stops the job's process gracefully.</summary>
    /// <returns>Whether another one takes the job.</returns>
    protected abstract Task<bool> StopAsync();

    private static IEnumerable<string> Numbers(int count) => Enumerable.Range(1, count).Select(number => $"{number}");

    private Task SendNumbersAsync(int count) =>
        Task.WhenAll(Enumerable.Range(1, count).Select(number => SendAsync("good", number)));

    private Task ReleaseAsync() => File.WriteAllTextAsync(Path.Combine(Folder, "release"), "");
}
