using ActorOrchestrator.Testing.Clusters;

namespace ActorOrchestrator.Tests.Jobs;

/// <summary>
/// Goal: a put that repairs a value repeats a finished job only if it changes the value.
/// Method: a simulated cluster, with the value of an earlier version.
/// </summary>
public sealed class StoredValuePutTests
{
    [Theory]
    [InlineData(null, 0)]
    [InlineData("ann", 1)]
    public async Task A_put_over_a_possible_rename_repeats_a_finished_job_only_with_new_data(string? copy, int expected)
    {
        int runs = 0;
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o
            .AddJobs<OldMail>("mail", _ => Task.CompletedTask));
        await cluster.Members[0].Jobs<OldMail>().PutAsync("x", new OldMail("hello", "note"));
        await cluster.Members[0].Jobs<OldMail>().WaitAsync("x");
        TestMember deployed = await cluster.AddMemberAsync(o =>
        {
            o.Jobs.Clear();
            o.AddJobs<Mail>("mail", _ => Task.FromResult(++runs));
        });
        await cluster.StopAsync(cluster.Members[0]);

        await deployed.Jobs<Mail>().PutAsync("x", new Mail("hello", copy));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(30));

        Assert.Equal(expected, runs);
        Assert.Contains("copy", (await deployed.Jobs<Mail>().WaitAsync("x")).Value, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_job_does_not_run_with_the_default_of_a_member_that_may_have_been_renamed()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o
            .AddJobs<Signed>("mail", _ => Task.CompletedTask));
        TestMember old = await cluster.AddMemberAsync(o =>
        {
            o.Jobs.Clear();
            o.AddJobClient<OldMail>("mail");
        });

        await old.Jobs<OldMail>().PutAsync("x", new OldMail("hello", "note"));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(5));

        string? error = (await old.Jobs<OldMail>().GetStatusAsync("x"))!.LastError;
        Assert.Contains("lacks footer and has the unknown member note", error, StringComparison.Ordinal);
    }

    private sealed record Signed(string Subject, string Footer = "");

    private sealed record OldMail(string Subject, string Note);

    private sealed record Mail(string Subject, string? Copy);
}
