using ActorOrchestrator;
using ActorOrchestrator.Testing.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace Cron.Tests;

/// <summary>
/// Goal: a nightly backup runs each night, also when its process dies.
/// Method: three processes in virtual time.
/// </summary>
public sealed class BackupTests
{
    [Fact]
    public async Task A_month_with_a_failover_has_thirty_backups()
    {
        await using var output = new StringWriter();
        await using ServiceProvider services =
            new ServiceCollection().AddSingleton<TextWriter>(output).BuildServiceProvider();
        await using TestCluster cluster = await TestCluster.StartAsync(
            services, members: 3, seed: 42, o => o.AddSchedule<Backup>("backup", "0 3 * * *", "Europe/Berlin"));

        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(15));
        ScheduleStatus? backup = await cluster.Members[0].Schedules.GetStatusAsync("backup");
        await cluster.KillAsync(cluster.Members.Single(member => member.Name == backup!.Member));
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(15));

        Assert.Equal(30, output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);
    }
}
