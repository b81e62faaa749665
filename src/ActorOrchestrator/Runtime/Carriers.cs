namespace ActorOrchestrator.Runtime;

/// <summary>Shorthands for what loops ask of their carriers.</summary>
internal static class Carriers
{
    /// <summary>Sends a message with this loop as its sender.</summary>
    public static void Send(this ICarrier carrier, IPeer to, ILocalMessage message) => to.Tell(message, carrier.Self);

    public static void TellParent(this ICarrier carrier, ILocalMessage message) =>
        carrier.Send(carrier.Parent, message);

    /// <summary>Answers all who wait, and empties the list.</summary>
    public static void AnswerAll(this ICarrier carrier, List<IPeer> askers, ILocalMessage answer)
    {
        foreach (IPeer asker in askers)
        {
            carrier.Send(asker, answer);
        }

        askers.Clear();
    }

    /// <summary>Sends the loop a message later. It replaces a reminder of the same type.</summary>
    public static void Remind<T>(this ICarrier carrier, TimeSpan after)
        where T : IInnerMessage, new() => carrier.Remind(typeof(T).Name, after, new T());

    public static void Forget<T>(this ICarrier carrier)
        where T : IInnerMessage => carrier.Forget(typeof(T).Name);

    /// <summary>Stops a child, if there is one, and clears the reference.</summary>
    public static void StopAndClear(this ICarrier carrier, ref IPeer? child)
    {
        if (child is not null)
        {
            carrier.Stop(child);
            child = null;
        }
    }
}
