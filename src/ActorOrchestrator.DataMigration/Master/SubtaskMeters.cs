using System.Diagnostics.Metrics;
using System.Text.Json;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.DataMigration.Master;

/// <summary>The figures of <c>ao dm status</c> as instruments. Both read the same views.</summary>
internal static class SubtaskMeters
{
    public static void AddTo(Meter meter, Func<ImmutableArray<SubtaskView>> subtasks)
    {
        Add("actororchestrator.dm.subtask.rows", "{row}", "Rows moved since the task began.", one => one.Rows);
        Add("actororchestrator.dm.subtask.rate", "{row}/s", "Rows dumped or moved.", one => one.Figures.RowsPerSecond);
        Add("actororchestrator.dm.subtask.delay", "s", "How far the target is behind.", one => one.Delay?.TotalSeconds);
        Add(
            "actororchestrator.dm.subtask.unmatched", "{row}", "Changes that found no row.",
            one => one.Figures.Unmatched);
        Add("actororchestrator.dm.log.file", "{file}", "Number of the current log file.", one => one.FileNumber);
        Add("actororchestrator.dm.log.offset", "By", "Offset in that file.", one => one.LogPosition?.Offset);
        Add("actororchestrator.dm.copy.rows", "{row}", "Rows dumped or loaded.", one => one.Figures.CopyRows);
        Add("actororchestrator.dm.copy.size", "{row}", "Rows of the full copy.", one => one.Figures.CopyTotal);
        Add("actororchestrator.dm.copy.remaining", "s", "Time left to dump or load.", one => one.Figures.SecondsLeft);
        meter.CreateObservableGauge(
            "actororchestrator.dm.subtask.health",
            () => from one in subtasks()
                  select new Measurement<long>(
                      1,
                      KeyValuePair.Create("task", (object?)one.Config.Task),
                      KeyValuePair.Create("source", (object?)one.Config.Source),
                      KeyValuePair.Create("health", (object?)JsonNamingPolicy.CamelCase.ConvertName($"{one.Health}"))),
            "{subtask}",
            "1 for each subtask, with its health.");

        void Add(string name, string unit, string meaning, Func<SubtaskView, double?> figure) =>
            meter.CreateObservableGauge(
                name,
                () => from one in subtasks()
                      let value = figure(one)
                      where one.Unit is not "" && value is not null
                      select new Measurement<double>(
                          value.Value,
                          KeyValuePair.Create("task", (object?)one.Config.Task),
                          KeyValuePair.Create("source", (object?)one.Config.Source)),
                unit,
                meaning);
    }
}
