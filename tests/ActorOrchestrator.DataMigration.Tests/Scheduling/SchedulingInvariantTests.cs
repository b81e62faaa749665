using System.Text.Json;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.Scheduling.Placing;
using static ActorOrchestrator.DataMigration.MigrationCommand;

namespace ActorOrchestrator.DataMigration.Tests.Scheduling;

/// <summary>
/// Goal: whatever users, workers and leaders do, the store keeps the invariants I1 to I9 of scheduling.
/// Method: random commands, losses and changes of leader on the real master. A failure names its seed and its steps.
/// </summary>
public sealed class SchedulingInvariantTests
{
    private const int Steps = 50;

    private static readonly string[] Sources = ["s1", "s2", "s3", "s4", "s5"];
    private static readonly string[] Workers = ["w1", "w2", "w3", "w4"];
    private static readonly string[] Tasks = ["task1", "task2"];

    [Fact]
    public void Invariants_hold_whatever_happens()
    {
        Seeds.ForEach(24, seed =>
        {
            var random = new Random(seed);
            MigrationOptions options = seed % 3 == 0
                ? new MigrationOptions { HoldForLast = TimeSpan.FromSeconds(9), MovesPerMinuteMax = 3, FlapLosses = 2 }
                : new MigrationOptions();
            SchedulingBench bench = AtWork(options);
            var epochs = new Dictionary<string, long>(StringComparer.Ordinal);
            var steps = new List<string>();
            for (int step = 0; step < Steps; step++)
            {
                steps.Add(Step(bench, random));
                Work(bench, random);
                string[] broken = [.. Broken(bench, options, epochs)];
                Assert.True(
                    broken.Length == 0,
                    $"Seed {seed}: {string.Join(" ", broken)}\n{string.Join('\n', steps.TakeLast(12))}");
            }
        });
    }

    private static SchedulingBench AtWork(MigrationOptions options)
    {
        var bench = new SchedulingBench(options);
        Assert.All(Workers, worker => bench.Start(worker, worker is "w1" ? 3 : 1));
        bench.AddSources(Sources[..4]);
        bench.StartTask("task1", "s1", "s2", "s3");
        return bench;
    }

    private static string Step(SchedulingBench bench, Random random)
    {
        string worker = Any(Workers);
        switch (random.Next(16))
        {
            case 0:
                bench.Lose(worker);
                bench.Settle();
                return $"lose {worker}";
            case 1 or 2 or 3 when bench.View.Worker(worker) is not null:
                bench.Beat(worker);
                bench.Settle();
                return $"beat {worker}";
            case 4:
                return ChangeLeader(bench);
            case 5:
                bench.Tester.Clock.Advance(TimeSpan.FromSeconds(random.Next(1, 60)));
                bench.Settle();
                return "wait";
            default:
                MigrationCommand command = Command(bench, random);
                AnswerRecord answer = random.Next(3) == 0 ? bench.AskOnly(command) : bench.Ask(command);
                return $"{JsonSerializer.Serialize(new CommandRecord(command), DmJson.Default.CommandRecord)}: "
                    + $"{answer.Code} {answer.Operation}";
        }

        string Any(string[] names) => names[random.Next(names.Length)];
    }

    // I8: nobody who lives loses a source because another leads.
    private static string ChangeLeader(SchedulingBench bench)
    {
        bench.Settle();
        string[] before = Bounds();
        bench.ChangeLeader();
        bench.Settle();
        Assert.Equal(before, Bounds());
        return "change leader";

        string[] Bounds() =>
            [.. bench.Tester.Snapshot.All(bench.Keys.Bounds).Select(bound => $"{bound.Key} {bound.Value.Epoch}")];
    }

    private static MigrationCommand Command(SchedulingBench bench, Random random)
    {
        (string source, string worker, string task) = (Any(Sources), Any(Workers), Any(Tasks));
        TaskConfig config = SchedulingBench.Config(
            task, [.. Sources.Where(id => bench.WorkerOf(id) is not "" && random.Next(3) > 0)]);
        return random.Next(24) switch
        {
            0 or 1 => new AddSource(new SourceConfig(source) { Placement = new SourcePlacement(random.Next(1, 3)) }),
            2 => new AddSource(new SourceConfig(source), worker),
            3 => new RemoveSource(source),
            4 or 5 => new AddWorker(worker, $"{worker}:1", worker is "w1" ? 3 : 1),
            6 => new RemoveWorker(worker),
            7 => new PlanWorker(worker, random.Next(3) == 0, random.Next(3) == 0),
            8 or 9 or 10 or 11 or 12 => new TransferSource(source, worker),
            13 => new StartRelay(source) { Workers = [worker] },
            14 or 15 => new StopRelay(source) { Workers = [worker] },
            16 => random.Next(2) == 0 ? new StartRelay(source) : new StopRelay(source),
            17 or 18 or 19 => new StartTask(config, random.Next(2) == 0),
            20 => new StopTask(task) { Sources = random.Next(2) == 0 ? [] : [source] },
            21 or 22 => new SetTaskStage(task, random.Next(2) == 0 ? Stage.Paused : Stage.Running),
            _ => new CleanAudit(),
        };

        string Any(string[] names) => names[random.Next(names.Length)];
    }

    // Workers do what they are told, or not yet; some have dump files.
    private static void Work(SchedulingBench bench, Random random)
    {
        foreach ((SubtaskId id, StageRecord stage) in bench.Tester.Snapshot.All(bench.Keys.SubtaskStages).ToArray())
        {
            if (random.Next(3) > 0 && bench.WorkerOf(id.Source) is { Length: > 0 } worker)
            {
                bool isLoading = random.Next(8) == 0;
                bench.Report(id.Source, id.Task, stage.Expect, isLoading ? "load" : "sync");
                EtcdKey load = bench.Keys.LoadTasks.At(new ShardId(id.Task, id.Source)).Key;
                if (isLoading)
                {
                    bench.Tester.Put(bench.Keys.LoadTasks, new ShardId(id.Task, id.Source), new LoadRecord(
                        random.Next(2) == 0 ? worker : Workers[random.Next(Workers.Length)]));
                }
                else if (bench.Tester.Snapshot.Find(load) is not null)
                {
                    bench.Tester.Delete(load);
                }
            }
        }

        bench.Settle();
    }

    private static IEnumerable<string> Broken(
        SchedulingBench bench, MigrationOptions options, Dictionary<string, long> epochs)
    {
        (DmKeys keys, Snapshot now, SchedulerView view) = (bench.Keys, bench.Tester.Snapshot, bench.View);
        var board = new PlacementBoard(view, options, bench.Tester.Clock.GetUtcNow());
        KeyValuePair<BoundId, BoundRecord>[] bounds = [.. now.All(keys.Bounds)];
        foreach ((BoundId id, BoundRecord bound) in bounds)
        {
            if (bounds.Count(other => other.Key.Source.Equals(id.Source, StringComparison.Ordinal)) > 1)
            {
                yield return $"I1/I3: {id.Source} is on two workers.";
            }

            if (view.Source(id.Source)?.Bound?.Worker is not { } worker || worker != view.Worker(id.Worker))
            {
                yield return $"I2: the bound {id} means nothing.";
            }

            if (epochs.GetValueOrDefault(id.Source) > bound.Epoch)
            {
                yield return $"I9: {id.Source} went back to epoch {bound.Epoch}.";
            }

            epochs[id.Source] = bound.Epoch;
        }

        foreach (WorkerView one in view.Workers)
        {
            if (one.Used > one.Capacity)
            {
                yield return $"I3: {one.Name} has {one.Used} of {one.Capacity}.";
            }

            if (one.Sources.Any(source => one.IsRelayOfOther(source.Id)))
            {
                yield return $"I4: {one.Name} serves another source than it relays.";
            }
        }

        // A source that an operation holds is the operation's.
        foreach (SourceView source in view.Sources.Where(source => source.Bound is null))
        {
            if (view.Workers.FirstOrDefault(worker => board.WhyNot(source, worker) is null) is { } free
                && view.Operations.Values.All(operation => operation.IsOver))
            {
                yield return $"I5: nobody serves {source.Id}, and {free.Name} could.";
            }
        }

        SubtaskId[] configs = [.. now.All(keys.Subtasks).Select(subtask => subtask.Key)];
        SubtaskId[] recorded = [.. now.All(keys.Tasks).SelectMany(task =>
            task.Value.Sources.Select(source => new SubtaskId(source, task.Key)))];
        if (!configs.SequenceEqual(now.All(keys.SubtaskStages).Select(stage => stage.Key))
            || !configs.ToHashSet().SetEquals(recorded))
        {
            yield return $"I7: {string.Join(", ", configs)} are not {string.Join(", ", recorded)}.";
        }
    }
}
