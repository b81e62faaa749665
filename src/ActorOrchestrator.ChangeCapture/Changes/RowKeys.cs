using System.Collections;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Compares rows by the values of their primary keys.</summary>
internal sealed class RowKeys : IEqualityComparer<ChangeRow>
{
    public static RowKeys Comparer { get; } = new();

    public bool Equals(ChangeRow? x, ChangeRow? y)
    {
        if (x is null || y is null || x.Table.Key.Length != y.Table.Key.Length)
        {
            return false;
        }

        for (int at = 0; at < x.Table.Key.Length; at++)
        {
            if (!StructuralComparisons.StructuralEqualityComparer.Equals(x[x.Table.Key[at]], y[y.Table.Key[at]]))
            {
                return false;
            }
        }

        return true;
    }

    public int GetHashCode(ChangeRow obj)
    {
        var hash = new HashCode();
        foreach (int column in obj.Table.Key)
        {
            if (obj[column] is byte[] bytes)
            {
                hash.AddBytes(bytes);
            }
            else
            {
                hash.Add(obj[column]);
            }
        }

        return hash.ToHashCode();
    }
}
