using System.Text.Json;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Differential;

/// <summary>One random history under a paused feed. The judge is a snapshot, which uses no tracked definition.
/// </summary>
internal static class PausedFeedRun
{
    private const int Tables = 5;

    public static async Task RunAsync(LocalServer server, int seed)
    {
        string database = $"feed{seed}";
        await server.ExecuteAsync($"CREATE DATABASE {database}; CREATE TABLE {database}.mark (n INT PRIMARY KEY)");
        await using RandomHistory history = await RandomHistory.OpenAsync(server, database, new Random(seed));
        history.LogsAllRows = true;
        try
        {
            await RunAsync(server, database, history);
        }
        catch (Exception failure)
        {
            throw new InvalidOperationException($"{failure.Message}\n{string.Join(";\n", history.Ddls)}", failure);
        }

        await server.ExecuteAsync($"DROP DATABASE {database}");
    }

    private static async Task RunAsync(LocalServer server, string database, RandomHistory history)
    {
        await history.CreateTablesAsync(Tables - 1);
        await history.PlayAsync(10);

        // With snapshots of its own, a rename would repair whatever the feed had got wrong before.
        await using Rig rig = await Rig.StartAsync(
            $"{Rig.Source(server)}tables: [{database}.*]\nsnapshot: none\nddl: true\n"
            + "accept: { '*.*': [truncates, unlogged-changes, inexact-values] }");
        await SnapshotAsync(rig);
        foreach (int round in new[] { 0, 1 })
        {
            await rig.PauseAsync();
            await history.CreateTablesAsync(round);
            for (int step = 0; step < 6; step++)
            {
                await history.PlayAsync(8);
                await history.ChangeTableAsync();
            }

            // The last change of each table shows its key.
            await server.ExecuteAsync("SET foreign_key_checks = 0;" + string.Concat(
                Enumerable.Range(0, Tables - 1 + round).Select(at => $"DELETE FROM {database}.t{at} LIMIT 1;")));
            await PlainServer.AlterAllAsync(server, database);
            await server.ExecuteAsync($"INSERT {database}.mark VALUES ({round})");
            await rig.Feeds.ResumeAsync(Rig.Feed);
            await rig.UntilAsync(_ => rig.Consumer.Changes.Count(IsMark) > round);
        }

        ILookup<string, Change> sent = rig.Consumer.Changes.ToLookup(one => one.Table.Name, StringComparer.Ordinal);
        ILookup<string, Change> rows =
            (await SnapshotAsync(rig)).ToLookup(one => one.Table.Name, StringComparer.Ordinal);
        foreach (string table in Enumerable.Range(0, Tables).Select(at => $"t{at}"))
        {
            AssertEqual([.. rows[table]], [.. sent[table]]);
        }
    }

    private static bool IsMark(Change change) => change is { Kind: ChangeKind.Insert, Table.Name: "mark" };

    private static async Task<Change[]> SnapshotAsync(Rig rig)
    {
        int before = rig.Consumer.Changes.Length;
        await rig.Feeds.SnapshotAsync(Rig.Feed, ["*.*"]);
        await rig.LiveAsync();
        return rig.Consumer.Changes[before..];
    }

    private static void AssertEqual(Change[] rows, Change[] sent)
    {
        // A column that was added later is NULL in older rows.
        string[] columns = [.. rows.Take(1).SelectMany(row => row.Table.Columns).Select(column => column.Name)];
        string Text(ChangeRow row) =>
            JsonSerializer.Serialize(columns.Select(name => row.Table.IndexOf(name) < 0 ? null : row[name]));

        List<string> folded = [];
        foreach (Change change in sent)
        {
            if (change.Sql?.StartsWith("TRUNCATE", StringComparison.Ordinal) is true)
            {
                folded.Clear();
            }

            if (change.Before is { } before && !folded.Remove(Text(before)))
            {
                Assert.Fail($"{change.Table} never had the row {Text(before)}, but for example {folded[0]}.");
            }

            if (change.After is { } after)
            {
                folded.Add(Text(after));
            }
        }

        Assert.Equal(
            rows.Select(row => Text(row.After!)).Order(StringComparer.Ordinal), folded.Order(StringComparer.Ordinal),
            StringComparer.Ordinal);
        if (rows is [var first, ..])
        {
            Assert.Equal<int>(first.Table.Key, sent.Last(change => change.Row is not null).Table.Key);
        }
    }
}
