namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>A set that is no more than a reference while it has one member, as most of them do.</summary>
internal struct Members<T>
    where T : class
{
    // Null, a member, or a set of them.
    private object? _held;

    public readonly bool IsEmpty => _held is null;

    public void Add(T member)
    {
        switch (_held)
        {
            case HashSet<T> many:
                many.Add(member);
                break;
            case T one:
                _held = new HashSet<T> { one, member };
                break;
            default:
                _held = member;
                break;
        }
    }

    public void Remove(T member)
    {
        if (_held is HashSet<T> many)
        {
            many.Remove(member);
            _held = many.Count == 0 ? null : many;
        }
        else if (ReferenceEquals(_held, member))
        {
            _held = null;
        }
    }

    public readonly void CopyTo(List<T> list)
    {
        if (_held is HashSet<T> many)
        {
            list.AddRange(many);
        }
        else if (_held is T one)
        {
            list.Add(one);
        }
    }
}
