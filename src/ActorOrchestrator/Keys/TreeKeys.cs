namespace ActorOrchestrator.Keys;

/// <summary>Where the keys of one reactor lie, and which of them are the orchestrator's own.</summary>
/// <param name="Prefix">What the reactor watches, and below what it writes.</param>
/// <param name="Reserved">The reserved path below the prefix.</param>
/// <param name="Marker">Rewritten by every transaction of the reactor's tree.</param>
/// <param name="Orders">Where other members put what they ask the leader for.</param>
internal sealed record TreeKeys(KeyPrefix Prefix, ReservedKeys Reserved, EtcdKey Marker, KeyPrefix Orders)
{
    /// <summary>What the candidates' keys begin with.</summary>
    public KeyPrefix Election { get; init; } = KeyPrefix.Own(Reserved.Election);

    /// <summary>What the members' keys begin with.</summary>
    public KeyPrefix Members { get; init; } = KeyPrefix.Own(Reserved.Members);

    public static TreeKeys Of(KeyPrefix prefix, ReservedKeys reserved, string member, string reactor) =>
        new(prefix, reserved, reserved.Marker(member, reactor), reserved.Orders(reactor));

    /// <summary>Whether a key is the orchestrator's own: users neither see nor write it.</summary>
    public bool IsReserved(EtcdKey key) => Reserved.Has(key) || Members.Contains(key) || Election.Contains(key);

    /// <summary>Whether a group of this reactor may have the key.</summary>
    public bool MayWrite(EtcdKey key) =>
        Prefix.Contains(key) && key.Bytes.Length <= Limits.KeyBytes && !IsReserved(key);
}
