using System.Globalization;
using Benchmarks.Jobs.Durable;
using Benchmarks.Peers;
using Hangfire;
using Hangfire.PostgreSql;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Wolverine;
using Wolverine.Postgresql;

CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
if (args is ["orleans", var role, var database, var siloPort, var gatewayPort])
{
    await OrleansProgram.RunAsync(isSilo: role is "silo", database, siloPort, gatewayPort);
    return 0;
}

// Puts the load of "bench jobs durable" on one peer, and prints its rate and the time of a lone command.
if (args is not [("wolverine" or "hangfire") and var peer, var connection])
{
    await Console.Error.WriteLineAsync(
        "Usage: Peers wolverine|hangfire CONNECTION_STRING, or Peers orleans silo|client CONNECTION_STRING PORT PORT");
    return 2;
}

await DepositHandler.CreateAccountsAsync(connection);
Func<int, int, Task> send = peer is "wolverine" ? await StartWolverineAsync(connection) : StartHangfire(connection);
var load = new CommandLoad(send, DepositHandler.Applied);
CommandSpeed speed = await load.MeasureAsync();
load.CheckTotal(await DepositHandler.TotalAsync());
Console.WriteLine($"{speed.Rate} {speed.LoneMilliseconds}");
return 0;

static async Task<Func<int, int, Task>> StartWolverineAsync(string connection)
{
    HostApplicationBuilder builder = Host.CreateApplicationBuilder();
    builder.Logging.SetMinimumLevel(LogLevel.Error)
        .AddConsole(console => console.LogToStandardErrorThreshold = LogLevel.Trace);
    builder.UseWolverine(options =>
    {
        options.UseRuntimeCompilation();
        options.PersistMessagesWithPostgresql(connection, "wolverine");
        options.LocalQueueFor<Deposit>().UseDurableInbox().MaximumParallelMessages(32);
    });
    IHost host = builder.Build();
    await host.StartAsync();
    return (number, account) => host.MessageBus().SendAsync(new Deposit(number, account)).AsTask();
}

static Func<int, int, Task> StartHangfire(string connection)
{
    const int Workers = 20;

    // Enqueue blocks its thread, and the pool would take a minute to grow to one for each caller.
    ThreadPool.SetMinThreads(CommandLoad.Callers + Workers, CommandLoad.Callers + Workers);

    // Under this load, a job is occasionally marked as fetched and not run. By default it returns after 30 minutes.
    var storage = new PostgreSqlStorageOptions
    {
        EnableLongPolling = true,
        InvisibilityTimeout = TimeSpan.FromSeconds(5),
        QueuePollInterval = TimeSpan.FromSeconds(1),
    };
    GlobalConfiguration.Configuration.UsePostgreSqlStorage(options => options.UseNpgsqlConnection(connection), storage);
    _ = new BackgroundJobServer(new BackgroundJobServerOptions { WorkerCount = Workers });
    var client = new BackgroundJobClient();
    return (number, account) =>
    {
        var deposit = new Deposit(number, account);
        client.Enqueue(() => DepositHandler.HandleAsync(deposit));
        return Task.CompletedTask;
    };
}
