using ActorOrchestrator.Cli.Dev;

namespace ActorOrchestrator.Cli.Tests;

/// <summary>
/// Goal: the output of the children of <c>ao dev</c> is read completely, and without blocking the thread pool. They
/// are stopped gracefully, by <c>ao dev</c> and not by the terminal.
/// Method: a string and a shell stand in for the children.
/// </summary>
public sealed class ChildProcessTests
{
    [Fact]
    public async Task A_pipe_is_not_read_on_the_thread_pool()
    {
        List<(string Line, bool IsOnPool)> read = [];

        await PipeLines.ReadAsync(
            new StringReader("first\r\nlast"), line => read.Add((line, Thread.CurrentThread.IsThreadPoolThread)));

        Assert.Equal([("first", false), ("last", false)], read);
    }

    [UnixFact]
    public async Task A_child_has_ended_only_when_all_of_its_output_is_in_the_log()
    {
        // The subshell writes only after the child itself has exited.
        const string Script = "(while kill -0 $$ 2>/dev/null; do sleep 0.1; done; sleep 0.1; echo Zürich >&2) &";
        await using var child = ChildProcess.Start(["sh", "-c", Script], RealTime.Patience, RealTime.Clock);

        await RealTime.Expect(child.Ended, "the end of the child");

        Assert.Equal("Zürich", Assert.Single(child.Log));
    }

    [UnixFact]
    public async Task A_child_has_a_process_group_of_its_own_so_that_Ctrl_C_does_not_reach_it()
    {
        // A negative id names a process group, whose id is that of its first process.
        await using var child = ChildProcess.Start(["sh", "-c", "kill -0 -$$"], RealTime.Patience, RealTime.Clock);

        await RealTime.Expect(child.Ended, "the end of the child");

        Assert.Equal(0, child.ExitCode);
    }

    [UnixFact]
    public async Task A_child_is_stopped_with_SIGTERM()
    {
        const string Script = "trap 'exit 7' TERM; echo ready; while :; do sleep 0.1; done";
        await using var child = ChildProcess.Start(["sh", "-c", Script], RealTime.Patience, RealTime.Clock, "ready");
        await RealTime.Expect(child.Ready, "the start of the child");

        Assert.Equal(7, await child.StopAsync());
    }
}
