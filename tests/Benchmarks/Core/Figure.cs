namespace Benchmarks.Core;

/// <summary>One figure of the core, beside what is required of it and what the same etcd client reaches without it.
/// </summary>
/// <param name="What">What was measured.</param>
/// <param name="Value">Median of the rounds.</param>
/// <param name="Unit">Of value, limit and peer.</param>
internal sealed record Figure(string What, double Value, string Unit)
{
    /// <summary>What the value must reach, or must not exceed; null where nothing is required.</summary>
    public double? Limit { get; private init; }

    /// <summary>The same work by bare calls, in the same run.</summary>
    public double? Peer { get; init; }

    private bool IsFloor { get; init; }

    private bool IsMet => Limit is null || (IsFloor ? Value >= Limit : Value <= Limit);

    public Figure AtMost(double limit) => this with { Limit = limit };

    public Figure AtMostTimes(double factor, double peer) => this with { Peer = peer, Limit = factor * peer };

    public Figure AtLeast(double limit) => this with { Limit = limit, IsFloor = true };

    /// <summary>Less is better, and the peer's figure is a limit too.</summary>
    public Figure AheadOf(double peer) => this with { Peer = peer, Limit = Math.Min(Limit ?? peer, peer) };

    /// <summary>A line of the table.</summary>
    public override string ToString()
    {
        string limit = Limit is { } l ? $"{(IsFloor ? '≥' : '≤')} {Text(l)}" : "";
        string peer = Peer is { } p ? Text(p) : "";
        string ratio = Peer is { } of ? $"{Value / of:N2}" : "";
        string met = Limit is null ? "" : IsMet ? "yes" : "NO";
        return $"  {What,-52}{Text(Value),11} {Unit,-10}{limit,12}{met,5}{peer,11}{ratio,7}";
    }

    public static string Heading => $"  {"",-52}{"median",11} {"unit",-10}{"limit",12}{"met",5}{"peer",11}{"ratio",7}";

    /// <summary>The middle one.</summary>
    public static double Median(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return sorted[sorted.Length / 2];
    }

    /// <summary>Processor time of this process: what in memory costs, whatever else the machine does.</summary>
    public static TimeSpan Cpu => Environment.CpuUsage.TotalTime;

    private static string Text(double value) => Math.Abs(value) >= 100 ? $"{value:N0}" : $"{value:N2}";
}
