namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Calls a runner as <see cref="SubtaskDrive"/> says.</summary>
internal sealed class RunnerClient(ISubtaskRunner runner)
{
    /// <summary>Makes a call. What the runner throws is a failure like others.</summary>
    public async Task<StepOutcome> MakeAsync(RunnerCall call, CancellationToken stop)
    {
        try
        {
            return call switch
            {
                RunnerCall.Open => await runner.OpenAsync(stop).ConfigureAwait(false),
                RunnerCall.Step => await runner.StepAsync(stop).ConfigureAwait(false),
                RunnerCall.Answer answer => await runner.AnswerAsync(answer.What, stop).ConfigureAwait(false),
                RunnerCall.Flush => await runner.FlushAsync(stop).ConfigureAwait(false),
                _ => throw new InvalidOperationException($"Unknown call {call.GetType()}."),
            };
        }
        catch (Exception fault)
        {
            return new StepOutcome.Failed(
                "AO-WRK-4219", $"The runner failed: {fault.Message} Run `ao dm task resume` to let it try again.");
        }
    }
}
