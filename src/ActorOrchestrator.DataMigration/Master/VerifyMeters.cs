using System.Diagnostics.Metrics;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Master;

/// <summary>The last result of <c>ao task verify</c> as instruments. A task that has none has no series.</summary>
internal static class VerifyMeters
{
    public static void AddTo(Meter meter, Func<ImmutableArray<TaskView>> tasks)
    {
        Add("actororchestrator.dm.verify.time", "s", "When the last verify ended.", last => last.EndedAt / 1000.0);
        Add("actororchestrator.dm.verify.rows", "{row}", "Rows that it compared.", last => last.Rows);
        Add(
            "actororchestrator.dm.verify.differing", "{table}", "Tables that it found to differ.",
            last => last.Differing.Count());
        Add(
            "actororchestrator.dm.verify.incomplete", "{table}", "Tables that it could not compare completely.",
            last => last.Findings.Length + last.Omitted - last.Differing.Count());

        void Add(string name, string unit, string meaning, Func<VerifyResult, double> figure) =>
            meter.CreateObservableGauge(
                name,
                () => from task in tasks()
                      where task.Verified is not null
                      select new Measurement<double>(
                          figure(task.Verified!), KeyValuePair.Create("task", (object?)task.Name)),
                unit,
                meaning);
    }
}
