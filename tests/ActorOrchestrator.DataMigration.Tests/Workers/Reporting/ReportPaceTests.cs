using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Reporting;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Reporting;

/// <summary>
/// Goal: a quiet task on a busy server reports seldom.
/// Method: the position in the log moves every second.
/// </summary>
public sealed class ReportPaceTests
{
    [Theory]
    [InlineData(0, true, 10)]
    [InlineData(1, true, 100)]
    [InlineData(0, false, 100)]
    public void Only_a_task_that_is_caught_up_and_writes_no_rows_reports_less(int rows, bool isCaughtUp, int writes)
    {
        var pace = new ReportPace();
        ReportRecord? told = null;
        int written = 0;
        for (int second = 0; second < 200; second++)
        {
            var report = new ReportRecord("w", 1, Stage.Running, "sync")
            {
                Events = second,
                Rows = second * rows,
                Figures = new Throughput { IsCaughtUp = isCaughtUp },
            };
            if (pace.Wait(told, report, TimeSpan.FromSeconds(second)) == TimeSpan.Zero)
            {
                (told, written) = (report, written + (second >= 100 ? 1 : 0));
            }
        }

        Assert.Equal(writes, written);
    }
}
