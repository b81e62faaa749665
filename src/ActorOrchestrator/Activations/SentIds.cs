namespace ActorOrchestrator.Activations;

/// <summary>The ids that one attempt of a handler has given to commands for entities. Thread-safe.</summary>
/// <remarks>A handler that pays two lines to one seller may take its own id for both. The seller would take the second
/// for a repetition, because a repetition may have another body. Only the handler knows that it has sent both.
/// </remarks>
internal sealed class SentIds
{
    // A scheduled run can send millions. One that repeats an id by mistake does so long before it has sent this many.
    private const int MaxIds = 100_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<(string Path, string? Entity, string Id), (string Type, int Body)> _sent = [];

    /// <exception cref="JobException">A different command has the id.</exception>
    public void Add(Envelope command, string id)
    {
        var body = default(HashCode);
        body.AddBytes(command.Body);
        (string Type, int Body) contents = (command.Type, body.ToHashCode());
        lock (_lock)
        {
            if (_sent.Count >= MaxIds)
            {
                _sent.Clear();
            }

            if (_sent.TryAdd(KeyOf(command, id), contents) || _sent[KeyOf(command, id)] == contents)
            {
                return;
            }
        }

        throw new JobException(
            JobException.NotDeliveredCode,
            $"{command.Type} for {command.To.Kind}/{command.Entity} was not sent, because this handler has used the id "
                + $"{id} for a different command to that entity. Give each its own id, such as by adding a number.");
    }

    /// <summary>Frees the id of a command that has certainly failed.</summary>
    public void Remove(Envelope command, string id)
    {
        lock (_lock)
        {
            _sent.Remove(KeyOf(command, id));
        }
    }

    private static (string, string?, string) KeyOf(Envelope command, string id) =>
        (command.To.Path, command.Entity, id);
}
