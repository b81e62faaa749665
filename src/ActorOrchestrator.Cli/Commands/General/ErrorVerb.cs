using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.General;

/// <summary><c>ao error</c>.</summary>
internal sealed class ErrorVerb : Verb
{
    private readonly Argument<string?> _code =
        Optional<string?>("CODE", "An error code, such as AO-ETC-0520 or 0520; lists all codes by default.");

    public ErrorVerb()
        : base("error", "Explains an error code: its meaning, cause and remedy.", "ao error AO-ETC-0520") => Add(_code);

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop) =>
        Task.FromResult(call.Print(call.Arguments.GetValue(_code) is { } code ? Explain(code) : List()));

    private static Report Explain(string code)
    {
        AoError error = Catalogue.Find(code)
            ?? throw CliException.Usage("AO-CLI-9010", $"There is no error code {code}.");
        return Report.One(
            ("code", error.Code),
            ("message", error.Message),
            ("cause", error.Cause),
            ("workaround", error.Workaround));
    }

    private static Report List() => new(
        ["code", new("message", IsLong: true)],
        [.. Catalogue.Errors.Select(error => new Row(error.Code, error.Message))]);
}
