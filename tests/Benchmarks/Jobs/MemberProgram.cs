using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.Hosting;

namespace Benchmarks.Jobs;

/// <summary>What a <see cref="MemberProcess"/> runs: one member, which takes commands from standard input.</summary>
/// <remarks>It prints <c>done</c> and a result after its start and after each command, and <c>started</c> or
/// <c>stopped</c> with an id and a timestamp for each instance. Timestamps are of the machine's monotonic clock, so
/// those of different processes can be compared.</remarks>
internal static class MemberProgram
{
    public const string Verb = "jobs-member";

    private static readonly TimeSpan Asking = TimeSpan.FromSeconds(2.5);

    public static async Task RunAsync(Runner runner, string name, string address)
    {
        IMember member = runner is Runner.AkkaCluster
            ? new ClusterMember(address, Print)
            : new OurMember(runner, name, address, Print);
        using IHost host = member.Host;
        Console.WriteLine($"done {await member.StartAsync()}");
        await await Task.WhenAny(host.WaitForShutdownAsync(), ServeAsync(line => ExecuteAsync(member, line)));
    }

    public static void Print(string id, bool isRunning) =>
        Console.WriteLine($"{(isRunning ? "started" : "stopped")} {id} {Stopwatch.GetTimestamp()}");

    public static async Task ServeAsync(Func<string, Task<double>> execute)
    {
        // Reading the console blocks, and the pool has few threads.
        while (await Task.Factory.StartNew(
            Console.ReadLine, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
            is { } line)
        {
            Console.WriteLine($"done {await execute(line)}");
        }

        // The benchmark is gone, and with it whatever an orderly stop would wait for.
        using var self = Process.GetCurrentProcess();
        self.Kill();
    }

    private static async Task<double> ExecuteAsync(IMember member, string line)
    {
        switch (line.Split(' '))
        {
            case ["probe"]:
                await member.ProbeAsync();
                return 0;
            case ["put", var count]:
                await member.PutAsync(int.Parse(count, CultureInfo.InvariantCulture));
                return 0;
            case ["ask", var id, var callers]:
                return await RateAsync(await member.ConnectAsync(id), int.Parse(callers, CultureInfo.InvariantCulture));
            default:
                throw new InvalidOperationException($"Unknown command '{line}'.");
        }
    }

    private static async Task<double> RateAsync(Func<Task> ask, int callers)
    {
        long replies = 0;
        long start = Stopwatch.GetTimestamp();
        await Task.WhenAll(Enumerable.Range(0, callers).Select(async _ =>
        {
            while (Stopwatch.GetElapsedTime(start) < Asking)
            {
                await ask();
                Interlocked.Increment(ref replies);
            }
        }));
        return replies / Stopwatch.GetElapsedTime(start).TotalSeconds;
    }
}
