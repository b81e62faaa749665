namespace Benchmarks.MySql;

/// <summary>Fills the source's binlog with changes to the tables of sysbench, which must be on the PATH.</summary>
/// <param name="pair">The servers.</param>
/// <param name="tables">The number of tables.</param>
/// <param name="rows">The number of rows in each.</param>
internal sealed class Sysbench(ServerPair pair, int tables, int rows)
{
    private const int Columns = 4;
    private const int TransactionRows = 1000;

    /// <summary>Creates the tables. Their values are random, so each round restores the target from a dump.</summary>
    public static async Task<Sysbench> PrepareAsync(ServerPair pair, int tables, int rows)
    {
        var sysbench = new Sysbench(pair, tables, rows);
        await pair.Source.ExecuteAsync("DROP TABLE shop.orders");
        await sysbench.CallAsync("prepare");
        string dump = Path.Combine(pair.Source.Folder, "sysbench.sql");
        await Peers.ShellAsync(pair, $"mariadb-dump {Peers.Login(pair.Source)} -B shop >'{dump}'");
        pair.Prepare = target => Peers.ShellAsync(pair, $"mariadb {Peers.Login(target)} <'{dump}'");
        await pair.Source.ExecuteAsync(pair.ResetLog);
        return sysbench;
    }

    /// <summary>Runs oltp_write_only.</summary>
    /// <returns>The number of row changes.</returns>
    public async Task<int> RunAsync(int transactions)
    {
        await CallAsync($"--events={transactions} --time=0 --threads=4 run");
        return await Ours.CountChangesAsync(pair, Columns);
    }

    /// <summary>Updates each row once, with new values for an indexed column and a text. The keys of a transaction are
    /// spread over its whole table.</summary>
    /// <param name="isRandom">Whether they are chosen at random, rather than evenly spaced.</param>
    /// <returns>The number of row changes.</returns>
    public async Task<int> UpdateScatteredAsync(bool isRandom)
    {
        int step = rows / TransactionRows;
        int[] ids = [.. Enumerable.Range(1, rows).OrderBy(id => (id - 1) % step)];
        if (isRandom)
        {
            new Random(1).Shuffle(ids);
        }

        int[][] keys = [.. ids.Chunk(TransactionRows)];
        await pair.RunAsync(tables * keys.Length, at =>
            $"UPDATE sbtest{(at % tables) + 1} SET k=RAND()*{rows},c=SHA2(RAND(),256) "
            + $"WHERE id IN ({string.Join(',', keys[at / tables])})");
        return tables * rows;
    }

    private Task CallAsync(string arguments) => Peers.ShellAsync(
        pair,
        $"sysbench oltp_write_only --mysql-host={pair.Source.Host} --mysql-port={pair.Source.Port} "
        + $"--mysql-user={pair.Source.User} --mysql-password=\"$MYSQL_PWD\" --mysql-db=shop --tables={tables} "
        + $"--table-size={rows} --rand-type=uniform --verbosity=1 {arguments} | sed -n /FATAL/p");
}
