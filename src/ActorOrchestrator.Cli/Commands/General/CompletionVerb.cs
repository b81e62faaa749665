using System.CommandLine;
using ActorOrchestrator.Cli.Grammar;

namespace ActorOrchestrator.Cli.Commands.General;

/// <summary><c>ao completion</c>: what a shell needs so that the tab key knows the verbs.</summary>
internal sealed class CompletionVerb : Verb
{
    private readonly Argument<string> _shell = Required<string>("SHELL", "bash, zsh, fish or pwsh.");

    public CompletionVerb()
        : base(
            "completion", "Prints the shell completion script.", "ao completion bash") =>
        Add(_shell);

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string shell = call.Arguments.GetRequiredValue(_shell);
        call.Printer.Raw(CompletionScripts.Of(shell) ?? throw CliException.Usage(
            "AO-CLI-9003",
            $"Unsupported shell '{shell}'.{Suggestions.Question(shell, CompletionScripts.Shells)}",
            $"Use one of {string.Join(", ", CompletionScripts.Shells)}."));
        return Task.FromResult(ExitCodes.Done);
    }
}
