using System.Diagnostics;
using System.Text;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>The figures of the process that every program on Prometheus shows.</summary>
internal static class ProcessFigures
{
    private const string Descriptors = "/proc/self/fd";

    /// <summary>Writes them.</summary>
    public static void Write(StringBuilder text)
    {
        using var process = Process.GetCurrentProcess();
        Write(text, "process_cpu_seconds_total", "counter", "Seconds of processor time.",
            process.TotalProcessorTime.TotalSeconds);
        Write(text, "process_resident_memory_bytes", "gauge", "Resident memory in bytes.", process.WorkingSet64);
        Write(text, "process_virtual_memory_bytes", "gauge", "Virtual memory in bytes.", process.VirtualMemorySize64);
        Write(text, "process_start_time_seconds", "gauge", "Process start time, in seconds since the Unix epoch.",
            new DateTimeOffset(process.StartTime).ToUnixTimeMilliseconds() / 1000d);
        if (Directory.Exists(Descriptors))
        {
            (int open, double limit) = (Directory.EnumerateFileSystemEntries(Descriptors).Count(), OpenFiles.Limit());
            Write(text, "process_open_fds", "gauge", "Open file descriptors.", open);
            Write(text, "process_max_fds", "gauge", "Maximum number of open file descriptors.", limit);
            Write(text, "os_fd_used", "gauge", "Open file descriptors.", open);
            Write(text, "os_fd_limit", "gauge", "Maximum number of open file descriptors.", limit);
        }
    }

    private static void Write(StringBuilder text, string name, string type, string help, double value)
    {
        MetricsText.Begin(text, name, type, help);
        MetricsText.Line(text, name, "", value);
    }
}
