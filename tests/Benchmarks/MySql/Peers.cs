using System.Diagnostics;
using ActorOrchestrator.Cli.LocalServers;

namespace Benchmarks.MySql;

/// <summary>The same work by MariaDB's own programs, and by Percona's.</summary>
internal static class Peers
{
    public static Task DecodeAsync(ServerPair pair) => ShellAsync(
        pair, $"mariadb-binlog {Login(pair.Source)} -R -v --base64-output=decode-rows {ServerPair.Log} >/dev/null");

    public static Task CopyAsync(ServerPair pair) => ShellAsync(
        pair, $"mariadb-dump {Login(pair.Source)} --single-transaction -B shop | mariadb {Login(pair.Target)}");

    public static async Task ReplicateAsync(ServerPair pair)
    {
        LocalServer source = pair.Source;
        (string change, string its, string more) = pair.IsMariaDb
            ? ("MASTER", "MASTER", "MASTER_USE_GTID=no")
            : ("REPLICATION SOURCE", "SOURCE", "GET_SOURCE_PUBLIC_KEY=1");
        await pair.Target.ExecuteAsync(
            $"CHANGE {change} TO {its}_HOST='{source.Host}',{its}_PORT={source.Port},{its}_USER='{source.User}',"
            + $"{its}_PASSWORD='{source.Password}',{its}_LOG_FILE='{ServerPair.Log}',{its}_LOG_POS=4,{more};"
            + "START REPLICA");
        await AwaitReplicaAsync(pair);
    }

    public static async Task AwaitReplicaAsync(ServerPair pair)
    {
        string?[] end = (await pair.Source.QueryAsync($"SHOW {(pair.IsMariaDb ? "MASTER" : "BINARY LOG")} STATUS"))[0];
        await pair.Target.ExecuteAsync($"DO MASTER_POS_WAIT('{end[0]}',{end[1]},240)");
    }

    /// <summary>Of Debian's percona-toolkit. It ends when the replica has summed up its rows too.</summary>
    public static async Task VerifyAsync(ServerPair pair)
    {
        await pair.Source.ExecuteAsync(
            "CREATE DATABASE IF NOT EXISTS percona;CREATE TABLE IF NOT EXISTS percona.dsns (id INT PRIMARY KEY, "
            + $"parent_id INT, dsn TEXT);REPLACE percona.dsns VALUES (1, NULL, '{Dsn(pair.Target)}')");
        await ShellAsync(
            pair,
            "pt-table-checksum --no-version-check --no-check-binlog-format --databases shop --quiet "
            + $"--recursion-method dsn={Dsn(pair.Source)},D=percona,t=dsns {Dsn(pair.Source)} >/dev/null");
    }

    private static string Dsn(LocalServer server) =>
        $"h={server.Host},P={server.Port},u={server.User},p={server.Password}";

    public static string Login(LocalServer server) =>
        $"--no-defaults --protocol=tcp -h {server.Host} -P {server.Port} -u {server.User}";

    public static async Task ShellAsync(ServerPair pair, string command)
    {
        const int CommandNotFound = 127;
        var start = new ProcessStartInfo("bash", ["-o", "pipefail", "-c", command]);
        start.Environment["MYSQL_PWD"] = pair.Source.Password;
        using Process process = Process.Start(start)!;
        await process.WaitForExitAsync();
        if (process.ExitCode is CommandNotFound)
        {
            throw new InvalidOperationException($"This row needs {command.Split(' ')[0]}. Install it.");
        }

        if (process.ExitCode is not 0)
        {
            throw new InvalidOperationException($"{command} ended with exit code {process.ExitCode}.");
        }
    }
}
