using System.IO.Pipes;
using System.Runtime.InteropServices;
using System.Text;
using ActorOrchestrator.Cli.Windows;
using Microsoft.Win32.SafeHandles;

namespace ActorOrchestrator.Cli;

/// <summary>Standard output that tells when its reader is gone.</summary>
/// <remarks>.NET's own drops what is written to a closed pipe without a word, so that <c>ao watch | head -1</c> would
/// go on for ever.</remarks>
internal static class StandardOutput
{
    private const int Handle = 1;

    // F_GETFL and O_NONBLOCK.
    private const int GetFlags = 3;
    private const int LinuxNonBlocking = 0x800;
    private const int BsdNonBlocking = 0x4;

    /// <summary>UTF-8 without a byte order mark.</summary>
    public static UTF8Encoding Utf8 { get; } = new(encoderShouldEmitUTF8Identifier: false);

    /// <summary>Opens it. What is written is buffered until it is flushed.</summary>
    public static TextWriter Open() => new StreamWriter(Pipe() ?? Console.OpenStandardOutput(), Utf8, 16 * 1024)
    {
        NewLine = "\n",
    };

    private static BlockingOutput? Pipe()
    {
        if (!Console.IsOutputRedirected)
        {
            return null;
        }

        nint handle = OperatingSystem.IsWindows() ? Kernel32.GetStdHandle(Kernel32.StandardOutputHandle) : Handle;
        var pipe = new SafePipeHandle(handle, ownsHandle: false);
        if (pipe.IsInvalid)
        {
            return null; // A Windows service has no standard output.
        }

        if (!OperatingSystem.IsWindows() && IsNonBlocking())
        {
            return null; // Another program has left it so. Only the console's stream can wait for such a pipe.
        }

        try
        {
            return new BlockingOutput(new AnonymousPipeClientStream(PipeDirection.Out, pipe));
        }
        catch (IOException)
        {
            return null; // A file or a device.
        }
    }

    private static bool IsNonBlocking() =>
        (FileControl(Handle, GetFlags) & (OperatingSystem.IsLinux() ? LinuxNonBlocking : BsdNonBlocking)) is not 0;

    [DllImport("libc", EntryPoint = "fcntl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int FileControl(int descriptor, int command);
}
