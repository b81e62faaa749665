using System.Globalization;
using System.Runtime.InteropServices;
using Benchmarks.Core;
using Benchmarks.Entities;
using Benchmarks.Etcd;
using Benchmarks.Jobs;
using Benchmarks.Jobs.Durable;
using Benchmarks.Jobs.Scale;
using Benchmarks.Migration;
using Benchmarks.MySql;
using Benchmarks.Server;
using Benchmarks.Soak;
using Benchmarks.Wide;

// One run: every figure with its limit and with a peer, so that two machines can be compared.
CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;

// Before the handlers below: its host answers SIGTERM itself.
if (args is [MemberProgram.Verb, var runner, var name, var address])
{
    await MemberProgram.RunAsync(Enum.Parse<Runner>(runner), name, address);
    return 0;
}

if (args is [ScaleProgram.Verb, var member, var etcd, var inboxLimit])
{
    await ScaleProgram.RunAsync(member, etcd, inboxLimit);
    return Environment.ExitCode; // The orchestrator sets it if its drain is cut off.
}

if (args is [BankProgram.Verb, var bank])
{
    await BankProgram.RunAsync(bank);
    return 0;
}

if (args is [SoakProgram.Verb, .. var settings])
{
    await SoakProgram.RunAsync(settings);
    return 0;
}

if (args is [SavesProgram.Verb, .. var store])
{
    await SavesProgram.RunAsync(store);
    return 0;
}

// Without this a run that is stopped leaves its servers behind.
using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
Console.WriteLine($"{Environment.ProcessorCount} cores, {RuntimeInformation.FrameworkDescription}");
switch (args)
{
    case ["transports"]:
        await TransportBenchmarks.RunAsync();
        return 0;
    case ["etcd-server", .. var rows]:
        return await ServerBenchmarks.RunAsync(rows);
    case ["core", .. var rows]:
        return await CoreBenchmarks.RunAsync(rows);
    case ["jobs", "durable", .. var rows]:
        return await DurableBenchmarks.RunAsync(rows);
    case ["jobs", "scale", .. var rows]:
        return await ScaleBenchmarks.RunAsync(rows);
    case ["jobs", .. var rows]:
        return await JobBenchmarks.RunAsync(rows);
    case ["entities", .. var rows]:
        return await EntityBenchmarks.RunAsync(rows);
    case ["migration", .. var rows]:
        return await MigrationBenchmarks.RunAsync(rows);
    case ["mysql", .. var rows]:
        return await MySqlBenchmarks.RunAsync(rows);
    case ["capture", .. var rows]:
        return await CaptureBenchmarks.RunAsync(rows);
    case ["soak", .. var rows]:
        return await SoakBenchmarks.RunAsync(rows);
    case ["wide", .. var groups]:
        return await WideBenchmarks.RunAsync(groups);
    default:
        Console.Error.WriteLine(
            $"Unknown benchmark '{string.Join(' ', args)}': "
                + "run transports, or etcd-server, core, jobs, jobs durable, jobs scale, "
                + "entities, migration, mysql, capture, soak or wide with their rows.");
        return 2;
}

static void Stop(PosixSignalContext signal)
{
    signal.Cancel = true;
    Environment.Exit(128 + (signal.Signal is PosixSignal.SIGINT ? 2 : 15));
}
