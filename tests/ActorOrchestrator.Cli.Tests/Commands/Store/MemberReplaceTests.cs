using ActorOrchestrator.Testing.Model.Faults;
using EtcdFault = ActorOrchestrator.Testing.Model.Faults.Fault;

namespace ActorOrchestrator.Cli.Tests.Commands.Store;

/// <summary>
/// Goal: <c>ao store member replace</c> does not stop between its two steps.
/// Method: three members of the model, which loses or refuses one of the steps.
/// </summary>
public sealed class MemberReplaceTests
{
    [Theory]
    [InlineData("MemberRemove", true)]
    [InlineData("MemberRemove", false)]
    [InlineData("MemberAdd", true)]
    [InlineData("MemberAdd", false)]
    public void A_step_without_an_answer_is_completed(string method, bool isApplied)
    {
        EtcdFault fault = isApplied ? new EtcdFault.DropResponse() : new EtcdFault.DropRequest();
        var ao = new AoOnModel(3, faults: FaultPlan.None.With(new FaultTrigger.Call(1), fault, new(method)));

        AoOnModel.Result result = ReplaceFollower(ao);

        Assert.True(result.Exit == ExitCodes.Done, $"{result}");
        string[] members = ao.Run("store", "member", "list", "-o", "plain").Out.TrimEnd().Split('\n');
        Assert.Equal(["started", "started", "unstarted"], members.Select(line => line.Split('\t')[1]).Order());
    }

    [Fact]
    public void A_lasting_failure_names_the_command_that_completes_the_replacement()
    {
        var refusal = new EtcdFault.Error(EtcdErrorTexts.UnhealthyCluster.Text);
        var ao = new AoOnModel(3, faults: FaultPlan.None.With(new FaultTrigger.Chance(1), refusal, new("MemberAdd")));

        AoOnModel.Result result = ReplaceFollower(ao);

        Assert.Contains(EtcdErrorTexts.UnhealthyCluster.Code, result.Error, StringComparison.Ordinal);
        Assert.Contains("ao store member add model-", result.Error, StringComparison.Ordinal);
    }

    private static AoOnModel.Result ReplaceFollower(AoOnModel ao)
    {
        string lost = ao.Etcd.Leader?.Name is "model-3" ? "model-2" : "model-3";
        ao.Etcd.Stop(lost);
        return ao.Run("store", "member", "replace", lost, "--yes");
    }
}
