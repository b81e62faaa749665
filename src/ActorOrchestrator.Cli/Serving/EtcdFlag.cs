namespace ActorOrchestrator.Cli.Serving;

/// <summary>A flag of etcd.</summary>
/// <param name="Name">Without dashes, and without the word experimental.</param>
/// <param name="Value">What it takes, for the help; null for a switch.</param>
/// <param name="What">What it does, a sentence; null keeps it out of the help.</param>
/// <param name="Set">Takes the value over, or throws a <see cref="FormatException"/> that says what is allowed; null if
/// the flag means nothing here.</param>
internal sealed record EtcdFlag(string Name, string? Value, string? What, Action<ServerSetting, string>? Set)
{
    /// <summary>Whether it can stand without a value.</summary>
    public bool IsSwitch => Value is null;

    /// <summary>Whether it counts only among several members.</summary>
    public bool IsForPeers { get; init; }

    /// <summary>Whether it asks for something that is not here, unless it is empty or switched off.</summary>
    public bool IsRefused { get; init; }

    /// <summary>Whether an invalid value is ignored with a warning: the store does not depend on the flag, and earlier
    /// releases started with any value.</summary>
    public bool IsLenient { get; init; }
}
