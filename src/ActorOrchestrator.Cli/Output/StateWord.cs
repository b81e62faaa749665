namespace ActorOrchestrator.Cli.Output;

/// <summary>A state in a report. Tables use one word for it in all commands; scripts get the value of earlier releases.
/// </summary>
internal sealed record StateWord(string ForPeople, string ForPrograms)
{
    public static string Of(HealthState health) => health switch
    {
        HealthState.Normal => "running",
        HealthState.NoWorker => "unassigned",
        _ => Values.Word(health),
    };
}
