using System.Diagnostics;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Schedules;

/// <summary>Collects the commands of one attempt, and refuses at the call what could not be sent later.</summary>
/// <param name="setting">Of the orchestrator.</param>
/// <param name="unsent">The commands that earlier runs have left in the outbox.</param>
/// <param name="unsentBytes">Their size.</param>
internal sealed class RunCommands(OrchestratorSetting setting, int unsent, long unsentBytes)
{
    private const int MaxCommands = OutboxPlanner.MaxCommands;
    private const long MaxBytes = OutboxPlanner.MaxBytes;

    private long _bytes = unsentBytes;

    public List<Envelope> All { get; } = [];

    public void Add(string kind, string jobId, object command)
    {
        Envelope packed = setting.Envelopes.Pack(ChangeEncoder.KindOf(kind, setting.Options.Jobs), jobId, command);

        // The encoder knows the limits of a command.
        _ = setting.Encoder.Command(packed, id: null, setting.Time.GetUtcNow(), span: null);
        if (unsent + All.Count >= MaxCommands || _bytes + packed.Body.Length > MaxBytes)
        {
            throw new JobException(
                "AO-JOB-0302",
                $"This run has enqueued {All.Count} commands, and {unsent} of earlier runs are unsent. Allowed: up to "
                + $"{MaxCommands} together, with {MaxBytes} bytes. Divide the work among several schedules.");
        }

        _bytes += packed.Body.Length;
        All.Add(Envelopes.Traced(packed, Activity.Current));
    }
}
