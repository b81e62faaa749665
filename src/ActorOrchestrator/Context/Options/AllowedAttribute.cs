namespace ActorOrchestrator.Context.Options;

/// <summary>What an option may be. Each bound is written here and nowhere else: the validator, its messages and
/// <c>hocon/reference.conf</c> read it.</summary>
/// <param name="from">The least value, such as <c>2s</c>; or what another option says, such as <c>session-ttl / 2</c>.
/// </param>
/// <param name="to">The greatest value, in the same way.</param>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class AllowedAttribute(string from, string to) : Attribute
{
    public string From => from;

    public string To => to;

    /// <summary>Whether the least value itself is too little.</summary>
    public bool IsAbove { get; init; }

    /// <summary>Whether a duration may be <c>infinite</c>.</summary>
    public bool OrInfinite { get; init; }

    /// <summary>Whether a duration must be in whole seconds, since etcd counts in them.</summary>
    public bool InSeconds { get; init; }
}
