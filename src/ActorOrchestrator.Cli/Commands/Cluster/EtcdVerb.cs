using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Cli.Serving;

namespace ActorOrchestrator.Cli.Commands.Cluster;

/// <summary><c>ao etcd</c>, for the help and for completion: <see cref="ServerProcess"/> runs it.</summary>
internal sealed class EtcdVerb : Verb
{
    public EtcdVerb()
        : base(
            ServerProcess.Verb, "Runs the built-in etcd server until Ctrl+C; accepts etcd's flags.",
            "ao etcd --name n1 --data-dir n1.etcd")
    {
        TreatUnmatchedTokensAsErrors = false;
        foreach (EtcdFlag flag in EtcdFlags.All.Where(flag => flag.What is not null))
        {
            Add(flag.Value is { } value
                ? Value<string>($"--{flag.Name}", flag.What!, value)
                : Flag($"--{flag.Name}", flag.What!));
        }
    }

    /// <summary>What the help says of the flags that it does not list.</summary>
    public static string Notes =>
        string.Join("\n\n", EtcdFlags.Notes().Select(note => string.Join('\n', Wrapping.Lines(note, Limits.Columns))));

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop) => throw CliException.Usage(
        "AO-CLI-9003", "Put ao's options before the word etcd, which has its own flags.", $"For example `{Example}`.");
}
