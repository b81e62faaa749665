using System.Globalization;
using Benchmarks.Entities;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Benchmarks.Peers;

/// <summary>The silo or the client of "bench entities". It takes workloads from standard input.</summary>
internal static class OrleansProgram
{
    // Larger pools were not faster.
    private const string Tuning = ";Maximum Pool Size=32;No Reset On Close=true";

    // Orleans' package has no scripts. This is the least that it needs: one indexed statement to read or write.
    private const string Schema = """
        CREATE TABLE grains (id text PRIMARY KEY, payloadbinary bytea, version integer);
        CREATE TABLE orleansquery (querykey text, querytext text);
        INSERT INTO orleansquery VALUES
          ('ReadFromStorageKey', 'SELECT payloadbinary, version FROM grains WHERE id = @GrainIdExtensionString'),
          ('WriteToStorageKey', 'INSERT INTO grains VALUES (@GrainIdExtensionString, @PayloadBinary, 1)
            ON CONFLICT (id) DO UPDATE SET payloadbinary = excluded.payloadbinary, version = grains.version + 1
            WHERE grains.version = @GrainStateVersion RETURNING version AS NewGrainStateVersion'),
          ('ClearStorageKey', 'unused'), ('DeleteStorageKey', 'unused')
        """;

    public static async Task RunAsync(bool isSilo, string connection, string siloPort, string gatewayPort)
    {
        await using var database = NpgsqlDataSource.Create(connection + Tuning);
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Logging.SetMinimumLevel(LogLevel.Warning)
            .AddConsole(console => console.LogToStandardErrorThreshold = LogLevel.Trace);
        if (isSilo)
        {
            await using NpgsqlCommand create = database.CreateCommand(Schema);
            await create.ExecuteNonQueryAsync();
            builder.UseOrleans(silo => silo.UseLocalhostClustering(Number(siloPort), Number(gatewayPort))
                .AddAdoNetGrainStorageAsDefault(storage =>
                {
                    storage.Invariant = "Npgsql";
                    storage.ConnectionString = connection + Tuning;
                }));
        }
        else
        {
            builder.UseOrleansClient(client => client.UseLocalhostClustering(Number(gatewayPort)));
        }

        using IHost host = builder.Build();
        await host.StartAsync();
        IGrainFactory grains = host.Services.GetRequiredService<IGrainFactory>();
        var load = new DepositLoad(
            id => grains.GetGrain<IAccountGrain>(id).DepositAsync(1), id => ReadBalanceAsync(database, id));
        Console.WriteLine("done 0");

        // Reading the console blocks, and the pool has few threads.
        while (await Task.Factory.StartNew(
            Console.ReadLine, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
            is { } line)
        {
            Console.WriteLine($"done {await load.MeasureAsync(Enum.Parse<Workload>(line))}");
        }
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static async Task<long> ReadBalanceAsync(NpgsqlDataSource database, string id)
    {
        await using NpgsqlCommand read = database.CreateCommand(
            "SELECT (convert_from(payloadbinary, 'UTF8')::json->>'Cents')::bigint FROM grains WHERE id = $1");
        read.Parameters.Add(new NpgsqlParameter<string> { TypedValue = id });
        return (long?)await read.ExecuteScalarAsync() ?? 0;
    }
}
