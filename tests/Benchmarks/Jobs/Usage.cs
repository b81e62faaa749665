using System.Diagnostics;

namespace Benchmarks.Jobs;

/// <summary>What processes have used together: processor time since their start, and their working sets now.</summary>
internal readonly record struct Usage(double CpuSeconds, double Megabytes)
{
    public static Usage Of(params IEnumerable<int> processIds)
    {
        Usage sum = default;
        foreach (int id in processIds)
        {
            using var process = Process.GetProcessById(id);
            sum = new Usage(
                sum.CpuSeconds + process.TotalProcessorTime.TotalSeconds, sum.Megabytes + (process.WorkingSet64 / 1e6));
        }

        return sum;
    }
}
