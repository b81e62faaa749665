using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;

namespace ActorOrchestrator.Cli.Windows;

/// <summary>A Windows job object that kills its processes when this process exits, for whatever reason.</summary>
[SupportedOSPlatform("windows")]
internal static class JobObject
{
    private const int ExtendedLimitInformation = 9;
    private const uint KillOnJobClose = 0x2000;

    // Never closed here: Windows closes the handle when this process exits, which kills the job's processes.
    private static readonly Lazy<SafeFileHandle> Job = new(Create);

    /// <exception cref="Win32Exception">Windows refused to create the job or to add the process.</exception>
    public static void Add(Process process)
    {
        if (Kernel32.AssignProcessToJobObject(Job.Value, process.SafeHandle))
        {
            return;
        }

        // Windows also refuses a process that has already exited, which needs no job.
        int error = Marshal.GetLastPInvokeError();
        if (!process.HasExited)
        {
            throw new Win32Exception(error);
        }
    }

    private static SafeFileHandle Create()
    {
        SafeFileHandle job = Kernel32.CreateJobObjectW(attributes: 0, name: 0);
        var limits = new Kernel32.JobLimits { LimitFlags = KillOnJobClose };
        int size = Marshal.SizeOf<Kernel32.JobLimits>();
        if (job.IsInvalid || !Kernel32.SetInformationJobObject(job, ExtendedLimitInformation, in limits, size))
        {
            throw new Win32Exception(Marshal.GetLastPInvokeError());
        }

        return job;
    }
}
