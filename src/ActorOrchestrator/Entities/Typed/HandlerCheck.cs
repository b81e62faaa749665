using ActorOrchestrator.Context;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Entities.Typed;

/// <summary>Finds the typed commands for which an actor has no handler. Its constructor adds the handlers, so this
/// creates one actor, which can store nothing.</summary>
internal static class HandlerCheck
{
    public const string EntityId = "ao:start-check";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <returns>Why the host must not start; null if it may.</returns>
    public static async Task<string?> FindFaultAsync<TState>(
        OrchestratorSetting setting, EntityType<TState> type, Type actor)
    {
        Type[] commands = type.Contracts.FindCommands(actor);
        if (commands is [])
        {
            return null;
        }

        using var ended = new CancellationTokenSource();
        var behavior = new EntityBehavior<TState>(setting, type, EntityId, ended.Token) { IsOnlyChecked = true };
        var instance = new ActorInstance<TState>(actor, behavior);
        try
        {
            await instance.StartedAsync().WaitAsync(Patience, setting.Time, ended.Token).ConfigureAwait(false);
        }
        catch (Exception fault) when (behavior.Misfit is null)
        {
            // A constructor may parse the id, or need a database that is down. Neither is a mistake of the program.
            setting.Telemetry.Jobs.HandlersUnchecked("AO-JOB-0320", type.Kind, EntityId, fault);
            return null;
        }
        catch (Exception) when (behavior.Misfit is not null)
        {
            return behavior.Misfit;
        }
        finally
        {
            instance.Stop();
            await ended.CancelAsync().ConfigureAwait(false);
        }

        string[] missing = [.. commands.Where(command => !behavior.Handles(command)).Select(TypeNames.Of)];
        return missing is []
            ? null
            : $"{actor.Name} has no handler for {ListText.Of(missing)}. Add one in its constructor: "
                + $"On(({missing[0]} command) => ...).";
    }
}
