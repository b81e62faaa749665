namespace ActorOrchestrator.Keys.Snapshots;

/// <summary>Follows the member keys, and forgives a member that is away for a moment (D10).</summary>
/// <param name="codec">Reads the values of member keys.</param>
/// <param name="grace">How long a vanished member stays.</param>
internal sealed class MemberBook(ICodec<MemberInfo> codec, TimeSpan grace)
{
    // A key says who left only while it is there.
    private readonly Dictionary<EtcdKey, string> _ids = [];
    private readonly Dictionary<string, TimeSpan> _leaving = new(StringComparer.Ordinal);

    public MemberSet Members { get; private set; } = MemberSet.Empty;

    /// <summary>When the next vanished member is dropped; null if none is leaving.</summary>
    public TimeSpan? NextDrop => _leaving.Count == 0 ? null : _leaving.Values.Min();

    /// <summary>Takes the new state of a member key in.</summary>
    /// <param name="key">The key.</param>
    /// <param name="state">Null if it was deleted.</param>
    /// <param name="now">On the monotonic clock.</param>
    /// <returns>Whether the members are others now.</returns>
    public bool Apply(EtcdKey key, KeyState? state, TimeSpan now)
    {
        if (state is null)
        {
            return _ids.Remove(key, out string? gone) && Leave(gone, now);
        }

        MemberInfo info;
        try
        {
            info = codec.Read(state.Value.Span);
        }
        catch (Exception)
        {
            // A member of another version, or no member at all: it is not counted, and stops nobody (L11).
            return false;
        }

        // A key that names another member now has lost the one before.
        bool hasLeft = _ids.Remove(key, out string? before) && !before.Equals(info.Id, StringComparison.Ordinal)
            && Leave(before, now);
        _ids[key] = info.Id;
        _leaving.Remove(info.Id);
        var member = new RegisteredMember(info, state.CreateRevision, IsLeaving: false);
        if (member.Equals(Members.Find(info.Id)))
        {
            return hasLeft;
        }

        Members = Members.With(member);
        return true;
    }

    /// <summary>Drops the members that have been away for too long.</summary>
    /// <returns>Whether there was one.</returns>
    public bool Drop(TimeSpan now)
    {
        string[] gone = [.. _leaving.Where(one => one.Value <= now).Select(one => one.Key)];
        foreach (string id in gone)
        {
            _leaving.Remove(id);
            Members = Members.Without(id);
        }

        return gone.Length > 0;
    }

    private bool Leave(string id, TimeSpan now)
    {
        // Its place may have been taken by a second key of the same member already.
        if (_ids.ContainsValue(id) || Members.Find(id) is not { } member)
        {
            return false;
        }

        _leaving[id] = now + grace;
        Members = Members.With(member with { IsLeaving = true });
        return true;
    }
}
