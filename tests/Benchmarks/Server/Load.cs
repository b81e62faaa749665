namespace Benchmarks.Server;

/// <summary>One row of the table in etcd.md 26.</summary>
/// <param name="Group">What it is run by.</param>
/// <param name="What">For people.</param>
/// <param name="Clients">How many call at a time.</param>
/// <param name="Must">The ratio to etcd's rate that is required.</param>
/// <param name="Aim">The ratio that is wanted.</param>
/// <param name="Prepare">Makes the call of a client, which answers how many operations it was.</param>
internal sealed record Load(
    string Group, string What, int Clients, double Must, double Aim,
    Func<Target, int, Task<Func<int, Task<int>>>> Prepare)
{
    /// <summary>Whether it fills a store so much that it needs servers of its own.</summary>
    public bool IsHeavy { get; init; }
}
