using System.Diagnostics;
using System.Text;

namespace ActorOrchestrator.Tests.Jobs.Faults;

/// <summary>The record that one process keeps outside etcd. Thread-safe.</summary>
/// <remarks>Each process has its own file, so that a frozen one holds no lock that others need. A line is one
/// unbuffered write, which outlives kill -9.</remarks>
internal sealed class Witness(string folder, string process) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly FileStream _file =
        new(Path.Combine(folder, process), FileMode.CreateNew, FileAccess.Write, FileShare.Read, bufferSize: 0);

    private long _instances;

    public static TimeSpan Now => Stopwatch.GetElapsedTime(0);

    public string Process => process;

    public long NextInstance() => Interlocked.Increment(ref _instances);

    public void Write(Act act, string job = "", long number = 0, string sender = "") =>
        Append(new Entry(Now, process, act, job, number) { Sender = sender });

    public void Write(Act act, IJob job, long instance, long number, string sender = "") =>
        Append(new Entry(Now, process, act, job.Id, number)
        {
            Instance = instance,
            Token = job.Token,
            IsHeld = job.IsHeld,
            Sender = sender,
        });

    public void Dispose() => _file.Dispose();

    private void Append(Entry entry)
    {
        lock (_gate)
        {
            _file.Write(Encoding.ASCII.GetBytes($"{entry}\n"));
        }
    }
}
