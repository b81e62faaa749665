using ActorOrchestrator.Testing.Clusters;

namespace ActorOrchestrator.Tests.Jobs;

/// <summary>
/// Goal: a put that repairs a value repeats a finished job only if it changes the value; a doubt is logged.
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
    public async Task A_possible_rename_that_a_default_hides_is_named_in_one_warning()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o
            .AddJobs<Signed>("mail", _ => Task.CompletedTask));
        TestMember old = await cluster.AddMemberAsync(o =>
        {
            o.Jobs.Clear();
            o.AddJobClient<OldMail>("mail");
        });

        await old.Jobs<OldMail>().PutAsync("x", new OldMail("hello", "note"));
        await old.Jobs<OldMail>().PutAsync("y", new OldMail("hello", "note"));
        await old.Jobs<OldMail>().WaitAsync("y");

        string warning = $"{Assert.Single(cluster.Log, line => line.EventId == 315)}";
        Assert.Contains("lacks footer and has the unknown member note", warning, StringComparison.Ordinal);
    }

    private sealed record Signed(string Subject, string Footer = "");

    private sealed record OldMail(string Subject, string Note);

    private sealed record Mail(string Subject, string? Copy);
}
