using ActorOrchestrator.Testing;
using Google.Protobuf;
using WorkAssignment;

namespace ActorOrchestrator.Tests.Reactors;

/// <summary>
/// Goal: one value that cannot be read stops none of the reactors that people copy.
/// Method: their own sources in the tester, with bytes that are neither text nor a number.
/// </summary>
public sealed class UnreadableValueTests
{
    private static readonly ByteString Bad = ByteString.CopyFrom(0xE9);

    [Fact]
    public void The_assigner_replaces_an_assignment_and_leaves_a_job_of_unknown_progress_alone()
    {
        ReactorTester tester = WithJobs(new Assigner());
        tester.Put(WorkKeys.Assignments.At("a").Key, Bad);
        tester.Put(WorkKeys.Progress.At("b").Key, Bad);

        tester.Tick();

        Assert.Equal(["a", "c"], tester.Snapshot.All(WorkKeys.Assignments).Select(one => one.Key));
    }

    [Fact]
    public void The_worker_goes_on_with_the_other_jobs()
    {
        ReactorTester tester = WithJobs(new Worker("ann"));
        Array.ForEach(["a", "b", "c"], job => tester.Put(WorkKeys.Assignments, job, "ann"));
        tester.Put(WorkKeys.Jobs.At("a").Key, Bad);
        tester.Put(WorkKeys.Progress.At("b").Key, Bad);

        tester.Tick();

        Assert.Equal([new("c", 1)], tester.Snapshot.All(WorkKeys.Progress));
    }

    private static ReactorTester WithJobs(IReactor reactor)
    {
        var tester = new ReactorTester(reactor, WorkKeys.Prefix);
        tester.Join("ann");
        Array.ForEach(["a", "b", "c"], job => tester.Put(WorkKeys.Jobs, job, 5));
        return tester;
    }
}
