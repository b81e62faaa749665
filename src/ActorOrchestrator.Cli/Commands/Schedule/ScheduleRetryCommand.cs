using System.CommandLine;
using System.Globalization;

namespace ActorOrchestrator.Cli.Commands.Schedule;

/// <summary><c>ao schedule retry</c>.</summary>
internal sealed class ScheduleRetryCommand : ScheduleCommand
{
    private readonly Option<string?> _due = Value<string?>(
        "--due", "The run's due time, in UTC unless it has an offset. Default: the run that failed last.", "TIME");

    public ScheduleRetryCommand()
        : base(ScheduleOrder.Retry, "Repeats a failed run with its original due time.") => Add(_due);

    /// <inheritdoc/>
    protected override DateTimeOffset? DueAtOf(Call call)
    {
        if (call.Arguments.GetValue(_due) is not { } text)
        {
            return null;
        }

        const DateTimeStyles Utc = DateTimeStyles.AssumeUniversal;
        return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, Utc, out DateTimeOffset due)
            ? due
            : throw CliException.Usage("AO-CLI-9003", "--due is not a time.", "For example 2027-03-01T07:00:00Z.");
    }
}
