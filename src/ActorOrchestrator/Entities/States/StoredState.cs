using ActorOrchestrator.Activations;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.States;

/// <summary>An <see cref="EntityChange{TState}"/> that is not decoded yet.</summary>
/// <param name="State">Null if the entity has none.</param>
internal readonly record struct StoredState(string Id, ByteString? State, long Revision)
{
    /// <exception cref="JobException">It does not fit the type.</exception>
    public EntityChange<TState> Decode<TState>(string kind, ICodec<TState> codec)
    {
        if (State is null)
        {
            return new(Id, default, Revision) { IsDeleted = true };
        }

        try
        {
            return new(Id, StoredValues.Read(codec, State, "state"), Revision);
        }
        catch (JobException unreadable)
        {
            string reason = unreadable.Message[unreadable.Code.Length..].Trim();
            throw new JobException(unreadable.Code, $"{kind}/{Id}: {reason}", cause: unreadable.InnerException);
        }
    }
}
