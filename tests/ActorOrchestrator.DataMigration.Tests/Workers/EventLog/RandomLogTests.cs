using System.Globalization;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: downstream = replay of all shards, whatever the logs are and whoever dies meanwhile.
/// Method: random logs of two shards that make the same DDLs at different times, random failures and answers, and a
/// replay that knows nothing of runners: each shard by itself, then all rows together.
/// </summary>
public sealed class RandomLogTests
{
    private const int Runs = 25;

    [Theory]
    [InlineData(ShardMode.Pessimistic)]
    [InlineData(ShardMode.Optimistic)]
    public async Task The_downstream_equals_a_replay_of_all_shards(ShardMode mode)
    {
        await Seeds.ForEachAsync(Runs, first: 0, test: async seed =>
        {
            var random = new Random(seed);
            var rig = new RunnerRig(mode);
            Shard[] shards = [new(1), new(2)];
            for (int i = 0; i < 60; i++)
            {
                rig.Log(shards[random.Next(2)].Next(random));
            }

            int ddls = shards.Max(shard => shard.Ddls);
            foreach (Shard shard in shards)
            {
                while (shard.Ddls < ddls)
                {
                    rig.Log(shard.NextDdl());
                }
            }

            rig.Downstream = new FaultyDownstream(
                rig.Memory, _ => random.Next(5) is 0 ? (Fault)random.Next(3) : Fault.None);
            long epoch = 1;
            SubtaskRunner runner = rig.Runner(epoch);
            while (await rig.WorkAndAnswerAsync(runner, Answer) is StepOutcome.Failed { IsPassing: true }
                || !runner.Status.Parked.IsEmpty)
            {
                runner = random.Next(2) is 0 ? rig.Runner(++epoch) : runner;
                if (runner.Status.Parked.Keys.FirstOrDefault() is { Table: not null } parked)
                {
                    await runner.AnswerAsync(new DdlAnswer.Unpark(parked), default);
                }
            }

            DdlAnswer Answer(DdlWait wait) => wait.Operation is 0 && mode is ShardMode.Optimistic && random.Next(3) is 0
                ? new DdlAnswer.Park(wait.Position, 5)
                : rig.Yes(wait);

            IEnumerable<string> expected = shards.SelectMany(shard => shard.Rows)
                .OrderBy(row => row.Key).Select(row => string.Join(',', [row.Key, .. row.Value]));
            string[] actual = await rig.RowsAsync();
            string[] history = await rig.HistoryAsync();
            Assert.True(
                expected.SequenceEqual(actual),
                $"Seed {seed}: {string.Join(' ', expected)}\n{string.Join(' ', actual)}");

            // Writing a row twice does not show in the rows, but here.
            Assert.Equal((seed, shards.Sum(shard => shard.RowEvents)), (seed, runner.Status.Rows));
            Assert.Equal(ddls, history.Count(line => line.StartsWith("Executed", StringComparison.Ordinal)));
        });
    }

    /// <summary>One upstream table as it is in its own database. The first column after the key is <c>a</c>.</summary>
    private sealed class Shard(int number)
    {
        private int _made;

        public SortedDictionary<int, List<object>> Rows { get; } = [];

        public int Ddls { get; private set; }

        public int RowEvents { get; private set; }

        private string Table => string.Create(CultureInfo.InvariantCulture, $"shard_1.t_{number}");

        public string Next(Random random)
        {
            int some = Rows.Count is 0 ? 0 : Rows.Keys.ElementAt(random.Next(Rows.Count));
            int value = random.Next(1000);
            int choice = random.Next(12);
            if (choice is 0 && Ddls < 4)
            {
                return NextDdl();
            }

            RowEvents++;
            switch (choice)
            {
                case 1 or 2 when some > 0:
                    Rows.Remove(some);
                    return $"{{'op':'delete','table':'{Table}','key':{{'id':{some}}}}}";
                case 3 or 4 or 5 when some > 0 && Ddls > 0:
                    Rows[some][Ddls] = value;
                    return $"{{'op':'update','table':'{Table}','key':{{'id':{some}}},'row':{{'c{Ddls}':{value}}}}}";
                default:
                    int id = (2 * ++_made) + number;
                    Rows[id] = [$"v{value}", .. Enumerable.Range(1, Ddls).Cast<object>()];
                    return Insert(Table, id, $"v{value}");
            }
        }

        /// <summary>A column whose default is its number.</summary>
        public string NextDdl()
        {
            Ddls++;
            foreach (List<object> row in Rows.Values)
            {
                row.Add(Ddls);
            }

            return Ddl($"ALTER TABLE t_{number} ADD COLUMN c{Ddls} INT DEFAULT {Ddls}");
        }
    }
}
