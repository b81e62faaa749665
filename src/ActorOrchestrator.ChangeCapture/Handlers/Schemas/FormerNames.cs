using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Mapping;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Follows the names that have left their columns through statements. Pure.</summary>
internal sealed class FormerNames(IEnumerable<FormerName> known)
{
    private const int MaxNames = 256;

    private readonly List<FormerName> _names = [.. known];

    public ImmutableArray<FormerName> All => [.. _names.TakeLast(MaxNames)];

    /// <param name="edits">Of a table of the rule.</param>
    /// <param name="isOnlyTable">False if other tables of the rule may still get the same statement.</param>
    /// <returns>The normalized names that now belong to another column than before.</returns>
    public List<string> Follow(ColumnEdits edits, bool isOnlyTable)
    {
        FormerName[] moves =
        [
            .. edits.Moves.Select(move =>
                new FormerName(Names.Normalize(move.Old), move.New is null ? null : Names.Normalize(move.New))),
        ];
        for (int at = 0; at < _names.Count; at++)
        {
            if (Array.Find(moves, move => Is(move.Name, _names[at].Column)) is { } move)
            {
                _names[at] = _names[at] with { Column = move.Column };
            }
        }

        _names.RemoveAll(name => Array.Exists(moves, move => Is(move.Name, name.Name)));
        _names.AddRange(moves);

        // A column that gets its name back is the same as before.
        _names.RemoveAll(name => Is(name.Name, name.Column));
        List<string> reused =
        [
            .. moves.Select(move => move.Column).OfType<string>()
                .Concat(edits.Additions.Select(add => Names.Normalize(add.Column))).Where(Has),
        ];
        if (isOnlyTable)
        {
            _names.RemoveAll(name => reused.Contains(name.Name, StringComparer.Ordinal));
        }

        return reused;
    }

    /// <summary>For a column that is gone without a statement that says where.</summary>
    public void Lose(string name)
    {
        if (!Has(name))
        {
            _names.Add(new FormerName(name));
        }
    }

    private static bool Is(string name, string? other) => name.Equals(other, StringComparison.Ordinal);

    private bool Has(string name) => _names.Exists(former => Is(former.Name, name));
}
