using System.Collections;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Cli.Windows;
using Google.Protobuf;

namespace ActorOrchestrator.Cli;

/// <summary>What ao sees of the world that it was started in. Tests give it another one.</summary>
internal sealed record Shell
{
    /// <summary>Results.</summary>
    public required TextWriter Out { get; init; }

    /// <summary>Progress, questions and errors.</summary>
    public required TextWriter Error { get; init; }

    /// <summary>What is piped into it, such as a transaction or a value.</summary>
    public required Stream In { get; init; }

    /// <summary>The clock of ao and its clients.</summary>
    public required TimeProvider Time { get; init; }

    /// <summary>An environment variable; null if it is not set.</summary>
    public Func<string, string?> Variable { get; init; } = _ => null;

    /// <summary>The environment variables whose names begin with a text.</summary>
    public Func<string, IEnumerable<KeyValuePair<string, string>>> VariablesOf { get; init; } = _ => [];

    /// <summary>Where it was started.</summary>
    public string Folder { get; init; } = ".";

    /// <summary>The screen behind <see cref="Out"/>.</summary>
    public Screen Screen { get; init; } = Screen.None;

    /// <summary>Columns and lines of the terminal, which may change; 0 if it does not tell.</summary>
    public Func<(int Width, int Height)> Size { get; init; } = () => (Limits.Columns, Limits.Lines);

    /// <summary>Whether the Windows console is in virtual terminal mode; null on other systems.</summary>
    public bool? IsVirtualTerminal { get; init; }

    /// <summary>Whether a person looks at a terminal that can be drawn on.</summary>
    public bool CanDraw => CanAsk && Screen.Width is not null && Screen.SupportsEscapes(Variable, IsVirtualTerminal);

    /// <summary>Whether a person can be asked.</summary>
    public bool CanAsk { get; init; }

    /// <summary>Reads the answer of a person; null if there is none.</summary>
    public Func<CancellationToken, Task<string?>> ReadLineAsync { get; init; } = _ => Task.FromResult<string?>(null);

    /// <summary>Waits for the next key that a person presses. It is not shown.</summary>
    public Func<CancellationToken, Task<char>> ReadKeyAsync { get; init; } =
        stop => new TaskCompletionSource<char>().Task.WaitAsync(stop);

    /// <summary>Makes clients of etcd.</summary>
    public Func<EtcdClientOptions, IEtcdClient> Connect { get; init; } = options => new EtcdClient(options);

    /// <summary>Writes bytes as they are: a value need not be text.</summary>
    public void WriteBytes(IEnumerable<ByteString> bytes)
    {
        Out.Flush();
        BufferedStream? raw = Out is StreamWriter writer ? new(writer.BaseStream, 16 * 1024) : null;
        foreach (ByteString part in bytes)
        {
            if (raw is not null)
            {
                part.WriteTo(raw);
            }
            else
            {
                Out.Write(part.ToStringUtf8());
            }
        }

        raw?.Flush();
    }

    /// <summary>The real one.</summary>
    /// <param name="time">The clock.</param>
    /// <param name="console">The console on Windows; null on other systems.</param>
    public static Shell OfThisProcess(TimeProvider time, ConsoleSetup? console)
    {
        if (OperatingSystem.IsWindows() && console is not null)
        {
            StandardStreams.UseUtf8(console);
        }

        int? width = Console.IsOutputRedirected ? null : Console.WindowWidth;
        return new Shell
        {
            Out = StandardOutput.Open(),
            Error = Console.Error,
            In = OperatingSystem.IsWindows() ? StandardStreams.OpenInput() : Console.OpenStandardInput(),
            Time = time,
            Variable = Environment.GetEnvironmentVariable,
            VariablesOf = start => Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
                .Select(one => KeyValuePair.Create((string)one.Key, (string)one.Value!))
                .Where(one => one.Key.StartsWith(start, StringComparison.Ordinal))
                .OrderBy(one => one.Key, StringComparer.Ordinal),
            Folder = Environment.CurrentDirectory,
            IsVirtualTerminal = console?.IsVirtualTerminal,
            Screen = Screen.Of(width, Environment.GetEnvironmentVariable, console?.IsVirtualTerminal),
            Size = () => (Console.WindowWidth, Console.WindowHeight),
            CanAsk = !Console.IsInputRedirected && !Console.IsErrorRedirected,
            ReadLineAsync = stop => ReadConsoleAsync(Console.ReadLine, stop),
            ReadKeyAsync = stop => ReadConsoleAsync(() => Console.ReadKey(intercept: true).KeyChar, stop),
        };
    }

    // Reading the console blocks for as long as nobody types. It must hold up neither the thread pool nor Ctrl+C.
    private static Task<T> ReadConsoleAsync<T>(Func<T> read, CancellationToken stop) =>
        Task.Factory.StartNew(read, stop, TaskCreationOptions.LongRunning, TaskScheduler.Default).WaitAsync(stop);
}
