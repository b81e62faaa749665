using System.CommandLine;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>The options of the verbs that compare rows.</summary>
internal sealed class CompareOptions
{
    private const int DefaultLoad = 50;

    private readonly Option<int?> _load = new("--max-load")
    {
        Description = $"The share of the time that the servers spend on it, in percent; {DefaultLoad} by default.",
        HelpName = "N",
    };

    private readonly Option<bool> _rowsOnly = new("--rows-only")
    {
        Description = "Accepts tables that are defined differently, as long as their rows are equal.",
    };

    public CompareOptions(Command verb)
    {
        verb.Add(_load);
        verb.Add(_rowsOnly);
        verb.Add(new SecretKeyOption());
    }

    /// <exception cref="CliException">A value is out of range.</exception>
    public VerifyOptions Read(Call call) => (call.Arguments.GetValue(_load) ?? DefaultLoad) switch
    {
        >= 1 and <= 100 and var load =>
            new VerifyOptions { MaxLoad = load, ComparesOnlyRows = call.Arguments.GetValue(_rowsOnly) },
        var wrong => throw CliException.Usage("AO-CLI-9003", $"--max-load is {wrong}. Allowed: 1 to 100."),
    };
}
