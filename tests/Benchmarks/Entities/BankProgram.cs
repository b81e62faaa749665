using System.Text.Json;
using Benchmarks.Jobs;

namespace Benchmarks.Entities;

/// <summary>A <see cref="BankHost"/> in a process of its own.</summary>
internal static class BankProgram
{
    public const string Verb = "entities-member";
    public const string Heap = "heap";

    public static MemberProcess Start(BankSettings settings) =>
        new(settings.Name, [Verb, JsonSerializer.Serialize(settings)], new Witness());

    public static async Task RunAsync(string settings)
    {
        BankSettings own = JsonSerializer.Deserialize<BankSettings>(settings)!;
        if (own.HeapLimitBytes > 0)
        {
            AppContext.SetData("GCHeapHardLimit", own.HeapLimitBytes);
            GC.RefreshMemoryLimit();
        }

        await using BankHost bank = await BankHost.StartAsync(own);
        var load = new DepositLoad(bank.DepositAsync, async id => (await bank.Accounts.GetStateAsync(id)).Cents);
        Console.WriteLine("done 0");
        await await Task.WhenAny(bank.WaitForShutdownAsync(), MemberProgram.ServeAsync(async command => command switch
        {
            Heap => GC.GetTotalMemory(forceFullCollection: true) / 1e6,
            _ => await load.MeasureAsync(Enum.Parse<Workload>(command)),
        }));
    }
}
