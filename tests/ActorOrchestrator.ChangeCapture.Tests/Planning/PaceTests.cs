using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Tests.Planning;

/// <summary>Goal: batches are answered well within the deadline, and a far receiver is still kept busy. Method:
/// receivers that take a time for each write and one for each change, after one that was fast.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class PaceTests
{
    [Theory]
    [InlineData(0.001, 0, 4_096, 4_096)]
    [InlineData(0, 0.008, 100, 300)]
    [InlineData(0, 0.2, 16, 33)]
    [InlineData(2, 0, 4_096, 4_096)]
    [InlineData(2, 0.01, 300, 450)]
    [InlineData(20, 0, 4_096, 4_096)]
    public void The_amount_follows_a_receiver_that_changes(double perWrite, double perChange, long least, long most)
    {
        var pace = new Pace(16, 16, 4_096, TimeSpan.FromSeconds(10));
        for (int write = 0; write < 60; write++)
        {
            pace.Answered(pace.Amount, TimeSpan.FromSeconds(write < 10 ? 0.001 : perWrite + (perChange * pace.Amount)));
        }

        Assert.InRange(pace.Amount, least, most);
    }
}
