using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Cli.Tests;

/// <summary>The whole tool from its words to its exit code, on an etcd in memory and in virtual time.</summary>
internal sealed class AoOnModel
{
    // By then whoever watches has seen all there is.
    private static readonly TimeSpan CtrlC = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, string> _variables = new(StringComparer.Ordinal);

    public AoOnModel(int members = 1, string version = "3.5.30", FaultPlan? faults = null)
    {
        Etcd = new ModelEtcd(
            new ModelEtcdOptions { Members = members, Version = version, Faults = faults ?? FaultPlan.None });
        _variables["AO_ENDPOINTS"] = string.Join(',', Etcd.Endpoints);
    }

    public ModelEtcd Etcd { get; }

    /// <summary>Where files are that are named without a folder.</summary>
    public string Folder { get; set; } = "/nowhere";

    /// <summary>What a person answers when there is a question; null if there is no person.</summary>
    public string? Person { get; set; }

    /// <summary>What happens before the person answers a question.</summary>
    public Func<Task> WhileAsked { get; set; } = () => Task.CompletedTask;

    /// <summary>What is piped in.</summary>
    public string Input { get; set; } = "";

    public int Width { get; set; } = 80;

    /// <summary>What others do while a command runs; null for nothing.</summary>
    public Func<IAsyncDisposable>? Others { get; set; }

    public string this[string variable]
    {
        set => _variables[variable] = value;
    }

    /// <summary>Runs one command to its end, or until somebody presses Ctrl+C.</summary>
    public Result Run(params string[] words)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var error = new StringWriter { NewLine = "\n" };
        var shell = new Shell
        {
            Out = output,
            Error = error,
            In = new MemoryStream(System.Text.Encoding.UTF8.GetBytes(Input)),
            Time = Etcd.Time,
            Variable = _variables.GetValueOrDefault,
            VariablesOf = start =>
                _variables.Where(variable => variable.Key.StartsWith(start, StringComparison.Ordinal)),
            Folder = Folder,
            Screen = new Screen(Width, Colours: false),
            CanAsk = Person is not null,
            ReadLineAsync = async _ =>
            {
                await WhileAsked();
                return Person;
            },
            Connect = asked => Etcd.CreateClient("ao", options =>
                (options.CallDeadline, options.Secret) = (asked.CallDeadline, asked.Secret)),
        };
        int exit = Etcd.Time.Run(async () =>
        {
            using var stop = new CancellationTokenSource(CtrlC, Etcd.Time);
            await using IAsyncDisposable? others = Others?.Invoke();
            return await Ao.RunAsync(words, shell, stop.Token);
        });
        return new Result(exit, output.ToString(), error.ToString());
    }

    /// <summary>How a command ended.</summary>
    public sealed record Result(int Exit, string Out, string Error)
    {
        /// <summary>All of it as text: errors and notes behind '!'.</summary>
        public override string ToString()
        {
            IEnumerable<string> lines = Lines(Out).Concat(Lines(Error).Select(line => $"! {line}"))
                .Concat(Exit == 0 ? [] : [$"exit {Exit}"]);
            return string.Join('\n', lines.Select(line => line.TrimEnd()).DefaultIfEmpty("(nothing)"));
        }

        private static string[] Lines(string text) => text is "" ? [] : text.TrimEnd('\n').Split('\n');
    }
}
