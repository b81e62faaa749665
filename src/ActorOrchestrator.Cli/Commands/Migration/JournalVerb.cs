using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm journal</c>.</summary>
internal sealed class JournalVerb : LookVerb
{
    private static readonly ImmutableArray<string> Kinds = ["source", "worker", "task", "lock"];

    private readonly ImmutableArray<Option<string?>> _subjects =
        [.. Kinds.Select(kind => Value<string?>($"--{kind}", $"Only entries about this {kind}.", "NAME"))];

    private readonly Option<string?> _since =
        Value<string?>("--since", "Only entries from this recent period, such as 10m.", "TIME");

    private readonly Option<bool> _explain = Flag("--explain",
        "Also shows the alternatives, and why they were rejected.");

    public JournalVerb()
        : base("journal", "Shows the log of leader decisions.", "ao dm journal --since 10m", canWatch: true)
    {
        Array.ForEach<Option>([.. _subjects, _since, _explain], Add);
    }

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments)
    {
        DateTimeOffset first = arguments.GetValue(_since) is { } since
            ? picture.Now - ReadDuration(since)
            : DateTimeOffset.MinValue;
        string[] subjects =
        [
            .. Kinds.Zip(_subjects, (kind, option) => arguments.GetValue(option) is { } name ? $"{kind}:{name}" : "")
                .Where(subject => subject.Length > 0),
        ];
        bool explain = arguments.GetValue(_explain);
        return new Report(
            ["at", "subject", new("cause", IsLong: true), .. explain ? (Column[])[new("explain", IsLong: true)] : []],
            [
                .. from entry in JournalView.Of(picture.View.Keys, picture.View.Snapshot)
                   where entry.At >= first
                   where subjects is [] || subjects.Contains(entry.Subject, StringComparer.Ordinal)
                   select new Row(
                   [
                       entry.At, entry.Subject, entry.Cause,
                       .. explain ? (object?[])[entry.Explain] : [],
                   ]),
            ]);
    }
}
