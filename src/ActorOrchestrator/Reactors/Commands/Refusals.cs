using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Reactors.Commands;

/// <summary>Why a command cannot be done.</summary>
internal static class Refusals
{
    public static Refused NotOwner { get; } = new(
        "AO-ORC-0101", "This process is not the leader. Ask the leader; `ao leader show` names it.");

    public static Refused NoCodec { get; } = NotOwner with
    {
        Message = $"{NotOwner.Message} To send this input from any member, call o.AddInput<T>(name, codec).",
    };

    public static Refused QueueFull { get; } = new(
        "AO-ORC-0102", "The queue is full. Send less at once, and retry when earlier requests have completed.");

    public static Refused Draining { get; } = new(
        "AO-ORC-0103", "This process is handing over its work. Ask another member.");

    public static Refused Ended { get; } = Draining with
    {
        Message = "The actor system of this process has ended. Ask another member.",
    };

    public static Refused NotReady { get; } = new(
        "AO-ORC-0106", "The reactor has not read its keys yet, or is being restarted. Retry in a moment.");

    public static Refused BadInput(string name, string fault) => new("AO-ORC-0110", $"The input \"{name}\" {fault}");

    public static Refused Unknown(string? reactor, IEnumerable<string> known) => new(
        "AO-ORC-0104",
        reactor is null
            ? $"There are several reactors. Name one of: {string.Join(", ", known)}."
            : $"There is no reactor {reactor}. There are: {string.Join(", ", known)}.");

    /// <summary>No reactor was named, and none has all the keys.</summary>
    public static Refused Nowhere(IEnumerable<ReactorRegistration> reactors) => new(
        "AO-ORC-0104",
        "No reactor has all keys of the write. There are: "
        + $"{string.Join(", ", reactors.Select(one => $"{one.Name} below {one.Prefix}"))}.");
}
