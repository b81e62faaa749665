using System.Globalization;
using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The part of a list that a request asks for. Without parameters that is all of it, in its own order.
/// </summary>
internal sealed record Paging(HttpContext Http, string? Search, int? Offset, int? Limit)
{
    private const string TotalHeader = "X-Total-Count";
    private const int DefaultLimit = 50;
    private const int MaxOffset = 100_000;

    /// <param name="all">The list.</param>
    /// <param name="textsOf">What is searched in an item.</param>
    /// <param name="rankOf">Orders a list that is cut, so that what is wrong stands on its first page.</param>
    /// <exception cref="ApiException">A parameter is out of bounds.</exception>
    public ImmutableArray<T> Of<T>(IEnumerable<T> all, Func<T, IEnumerable<object?>> textsOf, Func<T, int> rankOf)
    {
        RequireBounds();
        T[] matches = [.. all.Where(item => Search is null || Matches(textsOf(item)))];
        SetTotal(matches.Length);
        IEnumerable<T> ordered = Limit is null ? matches : matches.OrderBy(rankOf);
        return [.. ordered.Skip(Offset ?? 0).Take(Limit ?? int.MaxValue)];
    }

    /// <exception cref="ApiException">A parameter is out of bounds.</exception>
    public void RequireBounds()
    {
        if (Offset < 0 || Limit < 1)
        {
            throw ApiException.Invalid("offset must be at least 0, and limit at least 1.");
        }
    }

    /// <summary>For a list that is read from etcd, and therefore never whole.</summary>
    /// <exception cref="ApiException">A parameter is out of bounds.</exception>
    public (int Offset, int Limit) Bounds(int maxLimit) => Limit < 1 || Limit > maxLimit || Offset is < 0 or > MaxOffset
        ? throw ApiException.Invalid($"limit must be 1 to {maxLimit}, and offset 0 to {MaxOffset}.")
        : (Offset ?? 0, Limit ?? DefaultLimit);

    public void SetTotal(long matches) =>
        Http.Response.Headers[TotalHeader] = matches.ToString(CultureInfo.InvariantCulture);

    public bool Matches(IEnumerable<object?> texts) =>
        texts.Any(text => $"{text}".Contains(Search ?? "", StringComparison.OrdinalIgnoreCase));
}
