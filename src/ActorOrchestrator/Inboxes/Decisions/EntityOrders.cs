using System.Text;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Inboxes;

/// <summary>The commands that a partition handles itself, without the entity's actor. They go through the inbox, so
/// the partition stays the only writer of its entities. The reply says whether anything has changed.</summary>
internal static class EntityOrders
{
    public const string Delete = "ao:delete";

    /// <summary>Its argument is the reminder's id, or <see cref="ByName"/>.</summary>
    public const string CancelReminder = "ao:cancel-reminder";

    /// <summary>Its argument is the key of a waiting command, a line break, and the reason for its caller.</summary>
    public const string Discard = "ao:discard";

    public const string RetryNow = "ao:retry-now";

    public static Envelope Of(string kind, string entity, string type, string argument = "")
    {
        JobAddress.RequireName(entity, "id of an entity");
        return new Envelope(JobAddress.OfEntities(kind), type, Encoding.UTF8.GetBytes(argument), Ask: 0)
        {
            Entity = entity,
            IsExempt = true,
        };
    }

    /// <summary>Whether it is about the waiting commands, and so must not wait behind them.</summary>
    public static bool Overtakes(StoredMessage entry) => entry.Header?.Type is Discard or RetryNow;

    /// <summary>Takes the place of a reminder's id, which changes each time that the reminder sets itself again.
    /// </summary>
    public static string ByName(string reminder) => $"={reminder}";

    public static string ArgumentOf(StoredMessage order) => Encoding.UTF8.GetString(order.Body);
}
