namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Remembers what was computed for a table, within a limit. For one thread at a time.</summary>
internal sealed class TableCache<TTable, T>(Func<TTable, T> make)
    where TTable : notnull
{
    private readonly Dictionary<TTable, T> _known = [];

    public T this[TTable table]
    {
        get
        {
            if (!_known.TryGetValue(table, out T? value))
            {
                if (_known.Count >= Limits.CachedTables)
                {
                    _known.Clear();
                }

                _known[table] = value = make(table);
            }

            return value;
        }
    }
}
