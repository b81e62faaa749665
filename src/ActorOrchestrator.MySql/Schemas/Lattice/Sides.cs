using System.Numerics;

namespace ActorOrchestrator.MySql.Schemas.Lattice;

/// <summary>Two things side by side, part by part. Each part answers the join of its sides and notes their order, so
/// that order and join cannot contradict each other.</summary>
internal sealed class Sides
{
    private string? _leftIsMore;
    private string? _rightIsMore;
    private string? _noOrder;

    /// <summary>What the parts belong to, for reasons: a kind of thing, and its name.</summary>
    public (string Kind, string Name) Subject { get; set; }

    /// <summary>Why there is no join; null if there is one.</summary>
    public string? Conflict { get; private set; }

    /// <summary>The order of the whole: that of its parts, if they agree.</summary>
    public SchemaOrder Order => (_leftIsMore, _rightIsMore) switch
    {
        _ when Conflict is not null => new SchemaOrder(null, Conflict),
        ({ } left, { } right) => new SchemaOrder(
            null, $"Contradicting orders: the left table is wider in {left}, the right one in {right}."),
        _ when _noOrder is not null => new SchemaOrder(null, _noOrder),
        ({ }, _) => new SchemaOrder(1),
        (_, { }) => new SchemaOrder(-1),
        _ => new SchemaOrder(0),
    };

    private string Where => $"{Subject.Kind} {Quoted.Write(Subject.Name)}";

    /// <summary>One side has room for more: the left one if the sign is positive.</summary>
    public void Lean(int sign, string part)
    {
        _leftIsMore ??= sign > 0 ? $"{Where}{part}" : null;
        _rightIsMore ??= sign < 0 ? $"{Where}{part}" : null;
    }

    /// <summary>The sides cannot be compared, but they have a join.</summary>
    public void NoOrder(string reason) => _noOrder ??= $"{Where}{reason}.";

    /// <summary>The sides can neither be compared nor joined.</summary>
    public void Clash(string part, object? left, object? right) =>
        Conflict ??= $"{Where}{part}: {left ?? "none"} and {right ?? "none"} are incompatible.";

    /// <summary>A part that has to be the same.</summary>
    public T Same<T>(string part, T left, T right)
    {
        if (!EqualityComparer<T>.Default.Equals(left, right))
        {
            Clash(part, left, right);
        }

        return left;
    }

    /// <summary>A part of which the larger one has room for both.</summary>
    public T Larger<T>(string part, T left, T right)
        where T : INumber<T>
    {
        int sign = left.CompareTo(right);
        Lean(sign, part);
        return sign < 0 ? right : left;
    }

    /// <summary>A part of which <c>true</c> has room for both.</summary>
    public bool Either(string part, bool left, bool right)
    {
        Lean(left.CompareTo(right), part);
        return left || right;
    }
}
