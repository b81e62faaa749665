using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Jobs.Faults.Durable;

/// <summary>A member that knows no commands. It holds accounts, and saves until it has to stop.</summary>
/// <remarks>This file is compiled alone against release 0.3.0, so it uses only the API of that release.</remarks>
internal static class ReleasedAccounts
{
    public const string Member = "old";
    public const string Kind = "accounts";

    /// <param name="args">The endpoint of etcd.</param>
    public static Task RunAsync(string[] args)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddActorOrchestrator(
            "app", o => o.UseEtcd(args[0]).AddJobs<int, int[]>(Kind, SaveAsync).MemberId = Member);
        return builder.Build().RunAsync();
    }

    private static async Task SaveAsync(IJob<int, int[]> job)
    {
        while (!job.Stopping.IsCancellationRequested)
        {
            await job.SaveAsync(job.Checkpoint ?? []);
            await Task.Delay(TimeSpan.FromMilliseconds(20), job.Time);
        }
    }
}
