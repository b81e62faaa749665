using ActorOrchestrator.Cli.Commands.Cluster;
using ActorOrchestrator.Cli.Dev;

namespace ActorOrchestrator.Cli.Tests.Top;

/// <summary>
/// Goal: <c>ao dev</c> works with as few members as people ask for, in a used folder, and gives fitting advice.
/// Method: the rules alone.
/// </summary>
public sealed class DevSettingTests
{
    [Theory]
    [InlineData(1, 3)]
    [InlineData(2, 2)]
    [InlineData(3, 1)]
    [InlineData(4, 1)]
    public void All_members_together_can_serve_all_sources(int members, int each)
    {
        var setting = new DevSetting { Nodes = members, IsOnce = true, Pace = TimeSpan.Zero };

        Assert.Equal(each, setting.CapacityFor(sources: 3));
    }

    [Theory]
    [InlineData(1, 3)]
    [InlineData(2, 3)]
    [InlineData(3, 2)]
    [InlineData(4, 1)]
    public void Beside_jobs_the_members_can_serve_all_sources_without_the_killed_leader(int members, int each)
    {
        var setting = new DevSetting
        {
            Nodes = members,
            IsOnce = true,
            Pace = TimeSpan.Zero,
            HasJobsBesideMerge = true,
        };

        Assert.Equal(each, setting.CapacityFor(sources: 3));
    }

    [Fact]
    public void A_folder_of_earlier_runs_gets_a_new_subfolder()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("ao-");
        try
        {
            folder.CreateSubdirectory("run-2");

            Assert.Equal(Path.Combine(folder.FullName, "run-3"), JobFiles.FolderForNewRun(folder.FullName));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public void A_lost_response_of_its_own_etcd_is_not_blamed_on_the_endpoints()
    {
        var setting = new DevSetting { Nodes = 1, IsOnce = true, Pace = TimeSpan.Zero };
        EtcdError lost = EtcdErrorTexts.AnswerLost;
        var failure = new EtcdException(lost.Code, lost.Status, lost.Text, lost.Class, sent: default, lost.Text);

        Fault fault = DevVerb.FaultOf(failure, setting);

        Assert.StartsWith("The etcd that this command started", fault.Workaround, StringComparison.Ordinal);
    }
}
