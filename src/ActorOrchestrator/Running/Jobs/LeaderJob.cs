using ActorOrchestrator.Api.Jobs;
using ActorOrchestrator.Api.Leading;
using Google.Protobuf;
using static ActorOrchestrator.Running.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Running.Jobs;

/// <summary>Runs one leader's actor while this process leads. The tenure is its claim: the leadership is not given back
/// while an instance runs.</summary>
internal sealed class LeaderJob
{
    // The leadership goes after ResignDrain in any case, so an actor that is late is lost a little earlier.
    private const double ShareOfResignDrain = 0.8;

    private readonly JobHost _host;
    private readonly JobRunner _runner;
    private Leading? _tenure;
    private LeaderWork? _work;

    public LeaderJob(JobHost host, JobKind kind)
    {
        _host = host;
        _runner = new JobRunner(host, kind, kind.Name, Advance);
    }

    /// <param name="tenure">Null if this process does not lead, or is to give the leadership back.</param>
    public void OnTenure(Leading? tenure)
    {
        if (ReferenceEquals(tenure, _tenure))
        {
            return;
        }

        _tenure = tenure;
        _runner.Stop(_host.Setting.Options.ResignDrain * ShareOfResignDrain);
        if (_runner.IsIdle)
        {
            _runner.Recover();
        }

        Advance();
    }

    public void End() => _work?.Dispose();

    private void Advance()
    {
        if (!_runner.IsIdle)
        {
            return;
        }

        _work?.Dispose();
        _work = null;
        if (_tenure is null)
        {
            _runner.Recover();
        }
        else if (_tenure.Gate.IsOpen && !_runner.IsBackingOff
            && ((ILeaderWorks)_host.Setting.Board).Begin() is { } work)
        {
            _work = work;
            _runner.Start(_tenure.Gate, _tenure.Token.CreateRevision, ByteString.Empty, checkpoint: null);
        }
    }
}
