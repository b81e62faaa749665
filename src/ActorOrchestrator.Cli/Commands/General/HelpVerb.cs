using System.CommandLine;

namespace ActorOrchestrator.Cli.Commands.General;

/// <summary><c>ao help</c>: the same as <c>--help</c> behind a verb.</summary>
internal sealed class HelpVerb : Verb
{
    private readonly Argument<string[]> _verb = new("COMMAND")
    {
        Description = "A command, such as kv get; lists all commands by default.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    public HelpVerb()
        : base("help", "Shows the usage of a command, with an example.", "ao help kv get") => Add(_verb);

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop) =>
        Ao.RunAsync([.. call.Arguments.GetValue(_verb) ?? [], "--help"], call.Shell, stop);
}
