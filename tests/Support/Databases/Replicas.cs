using ActorOrchestrator.Cli.LocalServers;

namespace ActorOrchestrator.TestSupport;

/// <summary>What operators do to whole servers, in the words of either flavor.</summary>
internal static class Replicas
{
    public static Task ReplicateAsync(this LocalServer replica, LocalServer from)
    {
        string side = replica.Kind is ServerKind.MariaDb ? "MASTER" : "SOURCE";
        string login = $"{side}_HOST = '{from.Host}', {side}_PORT = {from.Port}, {side}_USER = 'root', "
            + $"{side}_PASSWORD = '{from.Password}', {side}_CONNECT_RETRY = 1";
        return replica.ExecuteAsync(replica.Kind is ServerKind.MariaDb
            ? $"SET GLOBAL gtid_slave_pos = @@gtid_current_pos; CHANGE MASTER TO {login}, "
                + "MASTER_USE_GTID = slave_pos; START REPLICA"
            : $"CHANGE REPLICATION SOURCE TO {login}, SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1; "
                + "START REPLICA");
    }

    public static async Task CatchUpAsync(this LocalServer replica, LocalServer with)
    {
        bool isMariaDb = replica.Kind is ServerKind.MariaDb;
        string? gtids = await with.ScalarAsync(isMariaDb ? "SELECT @@gtid_binlog_pos" : "SELECT @@gtid_executed");
        Assert.Equal("0", await replica.ScalarAsync(
            $"SELECT {(isMariaDb ? "MASTER_GTID_WAIT" : "WAIT_FOR_EXECUTED_GTID_SET")}('{gtids}', 120)"));
    }

    public static Task PromoteAsync(this LocalServer replica) =>
        replica.ExecuteAsync("STOP REPLICA; RESET REPLICA ALL");

    /// <summary>Deletes all files of the log but a new one.</summary>
    public static async Task PurgeAsync(this LocalServer server)
    {
        await server.ExecuteAsync("FLUSH LOCAL BINARY LOGS");
        await RealTime.UntilAsync(async () =>
        {
            // A server keeps a file until its readers and its engine have let go of it.
            IReadOnlyList<string?[]> files = await server.QueryAsync("SHOW BINARY LOGS");
            await server.ExecuteAsync($"FLUSH LOCAL ENGINE LOGS; PURGE BINARY LOGS TO '{files[^1][0]}'");
            return files.Count is 1;
        });
    }

    /// <summary>Copies its files while it is stopped.</summary>
    public static async Task BackUpAsync(this LocalServer server)
    {
        await server.StopAsync();
        Replace(BackupOf(server), with: server.DataFolder);
        await server.RestartAsync();
    }

    /// <summary>Starts it again on the files of the last backup: its own, or those of another server.</summary>
    public static async Task RestoreAsync(this LocalServer server, LocalServer? from = null)
    {
        await server.KillAsync();
        Replace(server.DataFolder, with: BackupOf(from ?? server));
        if (from is not null)
        {
            File.Delete(Path.Combine(server.DataFolder, "auto.cnf")); // It gets a server_uuid of its own.
        }

        await server.RestartAsync();
    }

    private static string BackupOf(LocalServer server) => Path.Combine(server.Folder, "backup");

    private static void Replace(string folder, string with)
    {
        Directory.CreateDirectory(folder).Delete(recursive: true);
        foreach (string source in Directory.GetDirectories(with, "*", SearchOption.AllDirectories).Prepend(with))
        {
            string copy = Directory.CreateDirectory(Path.Combine(folder, Path.GetRelativePath(with, source))).FullName;
            foreach (string file in Directory.GetFiles(source))
            {
                File.Copy(file, Path.Combine(copy, Path.GetFileName(file)));
            }
        }
    }
}
