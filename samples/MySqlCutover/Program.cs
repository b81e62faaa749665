using ActorOrchestrator;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using MySqlCutover;

// A whole MySQL migration in one process: start, wait, verify and cutover. It leaves the source server read-only.
if (args is not [var sourceFile, var taskFile, var folder])
{
    await Console.Error.WriteLineAsync("Usage: MySqlCutover SOURCE.yaml TASK.yaml FOLDER");
    return 2;
}

SourceConfig source = MigrationFiles.ReadSource(sourceFile);
TaskConfig task = MigrationFiles.ReadTask(taskFile);

HostApplicationBuilder builder = Host.CreateApplicationBuilder();
builder.Logging.SetMinimumLevel(LogLevel.Warning);

// In memory: the checkpoints are in the target, so a second run continues from them.
builder.Services.AddInMemoryEtcd();
builder.Services.AddActorOrchestrator("migration", o => o
    .UseEmbeddedEtcd()
    .AddMigrationMaster()
    .AddMigrationWorker(new MigrationWorkerOptions("one", Path.Combine(folder, "worker")).WithMySql()));
builder.Services.AddMigrationClient("migration");

using IHost host = builder.Build();
MigrationClient client = host.Services.GetRequiredService<MigrationClient>();
CancellationToken stopping = host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
var progress = new ConsoleProgress();
await host.StartAsync();
try
{
    bool isStarted = await SendAsync(new MigrationCommand.AddSource(source))
        && await SendAsync(new MigrationCommand.StartTask(task));
    if (!isStarted || !await VerifyAsync())
    {
        return 1;
    }

    return await CutOverAsync() ? 0 : 1;
}
catch (MigrationException failure)
{
    await Console.Error.WriteLineAsync(failure.Message);
    return 1;
}
finally
{
    await host.StopAsync();
}

async Task<bool> SendAsync(MigrationCommand command)
{
    // A task is refused until the worker has registered and taken its source.
    const string SourceHasNoWorker = "AO-SCH-4009";
    MigrationReply reply = await client.AskAsync(command, cancellationToken: stopping);
    for (int retry = 0; retry < 100 && reply is MigrationReply.Refused { Code: SourceHasNoWorker }; retry++)
    {
        await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, stopping);
        reply = await client.AskAsync(command, cancellationToken: stopping);
    }

    if (reply is MigrationReply.Refused refused)
    {
        await Console.Error.WriteLineAsync($"{refused.Code}  {refused.Message}");
    }

    return reply is MigrationReply.Accepted;
}

async Task<bool> VerifyAsync()
{
    MigrationTaskStatus status =
        await client.WaitAsync(task.Name, TaskGoal.CaughtUp, Timeout.InfiniteTimeSpan, progress, stopping);
    Console.WriteLine($"Task {status.Name} is {status.Health}, with a lag of {status.Lag}.");

    var verifier = new TaskVerifier(client, task.Name) { Progress = progress };
    VerifyReport report = await verifier.RunAsync(cancellationToken: stopping);
    Console.WriteLine(string.Join('\n', report.Details.Add($"Verified: {report}.")));
    return report.IsEqual;
}

async Task<bool> CutOverAsync()
{
    var cutover = new TaskCutover(client, task.Name)
    {
        SetReadOnly = true,
        RollbackFolder = Path.Combine(folder, "rollback"),
        Progress = progress,
    };
    try
    {
        CutoverReport report = await cutover.RunAsync(stopping);
        string advice = report.HasLateWrites ? "Do not use the target yet." : "Point the applications at the target.";
        Console.WriteLine(string.Join('\n', [.. report.ManualSteps, .. report.Warnings, advice]));
        return !report.HasLateWrites;
    }
    catch when (cutover.HasClosedSources)
    {
        await Console.Error.WriteLineAsync("The source is still read-only. Run the cutover again, or abandon it.");
        throw;
    }
}
