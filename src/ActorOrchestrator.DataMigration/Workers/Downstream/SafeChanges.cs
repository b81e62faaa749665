namespace ActorOrchestrator.DataMigration.Workers.Downstream;

/// <summary>Rewrites changes in safe mode as ordinary ones, so that a stored batch needs no mode to be replayed.
/// </summary>
internal static class SafeChanges
{
    /// <summary>No row has to exist, and an update that has the whole row becomes a delete and an insert.</summary>
    public static IEnumerable<RowChange> Of(IEnumerable<RowChange> changes)
    {
        var known = new Dictionary<RowKind, RowKind[]>(ReferenceEqualityComparer.Instance);
        foreach (RowChange change in changes)
        {
            if (!known.TryGetValue(change.Kind, out RowKind[]? kinds))
            {
                RowKind lenient = change.Kind with { MustExist = false };
                known[change.Kind] = kinds = IsWholeUpdate(lenient)
                    ? [lenient with { Names = [] }, lenient with { KeyNames = [] }]
                    : [lenient];
            }

            foreach (RowKind kind in kinds)
            {
                yield return change with
                {
                    Kind = kind,
                    Key = kind.KeyNames.IsEmpty ? [] : change.Key,
                    Values = kind.Names.IsEmpty ? [] : change.Values,
                };
            }
        }
    }

    private static bool IsWholeUpdate(RowKind kind) => !kind.KeyNames.IsEmpty && kind.Definition is { } table
        && !table.Names.Except([.. kind.Names, .. table.GeneratedNames], StringComparer.Ordinal).Any();
}
