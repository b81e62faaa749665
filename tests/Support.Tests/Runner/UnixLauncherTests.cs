using System.Diagnostics;
using ActorOrchestrator.TestRunner;

namespace ActorOrchestrator.TestSupport.Tests.Runner;

/// <summary>Goal: a job keeps its exit code, gets its priority, and reports its processor time.</summary>
public sealed class UnixLauncherTests : IDisposable
{
    private readonly string _times = Path.GetTempFileName();

    [UnixFact]
    public async Task A_command_in_the_background_has_the_lowest_priority_and_keeps_its_exit_code()
    {
        string[] command = [.. UnixLauncher.Of(_times, isLowPriority: true), "sh", "-c", "ps -o nice= -p $$; exit 3"];

        ProcessTextOutput result = await Process.RunAndCaptureTextAsync(command[0], command[1..]);

        Assert.Equal((3, "19"), (result.ExitStatus.ExitCode, result.StandardOutput.Trim()));
        Assert.Matches(@"^(\d+m[\d.]+s\s+){4}$", await File.ReadAllTextAsync(_times));
    }

    [Fact]
    public void The_times_of_the_shell_and_its_children_are_added() => Assert.Equal(
        TimeSpan.FromSeconds(132.25), UnixLauncher.ProcessorTimeIn("0m0.000000s 0m0.250000s\n2m1.500000s 0m10.5s\n"));

    public void Dispose() => File.Delete(_times);
}
