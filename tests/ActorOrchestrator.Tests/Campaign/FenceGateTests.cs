using ActorOrchestrator.Campaign;

namespace ActorOrchestrator.Tests.Campaign;

/// <summary>
/// Goal: a writer may write only while session and tenure last, and closing is final (E3, E11, L8).
/// Method: a gate above another one, whose deadlines the test moves.
/// </summary>
public sealed class FenceGateTests
{
    private bool _sessionHolds = true;
    private bool _tenureHolds = true;

    [Fact]
    public void It_is_computed_at_each_read()
    {
        FenceGate gate = Gates().Tenure;
        Assert.True(gate.IsOpen);

        _sessionHolds = false;
        Assert.False(gate.IsOpen);
        _sessionHolds = true;
        _tenureHolds = false;
        Assert.False(gate.IsOpen);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Closing_is_final_and_a_tenure_ends_with_its_session(bool closesSession)
    {
        (FenceGate session, FenceGate tenure) = Gates();

        (closesSession ? session : tenure).Close();

        Assert.False(tenure.IsOpen);
        Assert.Equal(!closesSession, session.IsOpen);
    }

    private (FenceGate Session, FenceGate Tenure) Gates()
    {
        var session = new FenceGate(null, () => _sessionHolds);
        return (session, new FenceGate(session, () => _tenureHolds));
    }
}
