namespace Benchmarks.Tests;

/// <summary>Goal: <c>bench jobs scale</c> keeps working. Method: its short form, whose ratios are not judged.</summary>
public sealed class ScaleBenchmarkTests
{
    [UnixFact]
    public async Task All_rows_run_and_the_bytes_of_etcd_are_counted()
    {
        Prerequisites.Require(EtcdBinary.Current.Path);

        string table = await BenchmarkProgram.RunAsync("jobs", "scale", "--short");

        Assert.Matches("with the dashboard open +[1-9]", table);
    }
}
