using System.CommandLine;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>The options of the verbs that compare rows.</summary>
internal sealed class CompareOptions
{
    private readonly Option<int?> _load = new("--max-load")
    {
        Description = $"Throttles the comparison to this duty cycle, in percent; {TaskVerifier.DefaultMaxLoad} by "
            + "default.",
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
    }

    public bool RowsOnly(Call call) => call.Arguments.GetValue(_rowsOnly);

    /// <exception cref="CliException">It is out of range.</exception>
    public int MaxLoad(Call call) => (call.Arguments.GetValue(_load) ?? TaskVerifier.DefaultMaxLoad) switch
    {
        >= 1 and <= 100 and var load => load,
        var wrong => throw CliException.Usage("AO-CLI-9003", $"--max-load is {wrong}. Allowed: 1 to 100."),
    };
}
