using System.Runtime.InteropServices;
using System.Runtime.Versioning;

namespace ActorOrchestrator.Cli.Windows;

/// <summary>The functions of Windows that .NET does not expose.</summary>
[SupportedOSPlatform("windows")]
internal static class Kernel32
{
    public const int StandardOutputHandle = -11;

    private const string Library = "kernel32.dll";

    [DllImport(Library)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern nint GetStdHandle(int kind);

    [DllImport(Library)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern bool GetConsoleMode(nint console, out uint mode);

    [DllImport(Library)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern bool SetConsoleMode(nint console, uint mode);

    [DllImport(Library)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern uint GetConsoleOutputCP();

    [DllImport(Library)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    public static extern bool SetConsoleOutputCP(uint codePage);
}
