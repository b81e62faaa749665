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
        await cluster.KillAsync(
            cluster.Members.Single(member => member.Name.Equals(backup!.Member, StringComparison.Ordinal)));
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(15));

        Assert.Equal(30, output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);
    }

    [Fact]
    public async Task A_backup_that_an_outage_has_missed_is_skipped_and_can_be_requested()
    {
        await using ServiceProvider services =
            new ServiceCollection().AddSingleton(TextWriter.Null).BuildServiceProvider();
        await using TestCluster cluster = await TestCluster.StartAsync(services, members: 1, configure: AddBackup);
        TestMember member = cluster.Members[0];
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));
        await cluster.StopAsync(member);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(11));
        await cluster.RestartAsync(member);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromMinutes(1));
        ScheduleClient schedules = member.Schedules;

        await schedules.RunNowAsync("backup");
        await cluster.AdvanceCalendarAsync(TimeSpan.FromMinutes(1));

        ScheduleStatus? backup = await schedules.GetStatusAsync("backup");
        Assert.Equal(
            [ScheduleRunOutcome.Succeeded, ScheduleRunOutcome.Skipped], backup!.History.Select(run => run.Outcome));
    }

    private static void AddBackup(OrchestratorOptions o)
    {
        o.AddSchedule<Backup>("backup", "0 3 * * *", "Europe/Berlin", s =>
        {
            s.Missed = MissedRuns.Skip; // Never in the middle of the day.
            s.MaxAttempts = 3;
            s.Timeout = TimeSpan.FromHours(2);
        });
    }
}
