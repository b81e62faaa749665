using ActorOrchestrator.Cli;
using ActorOrchestrator.Cli.Dev;
using ActorOrchestrator.Cli.Top;

namespace ActorOrchestrator.Interop.Tests.Cli;

/// <summary>
/// Goal: the etcd of <c>ao dev</c> serves when it is said to, keeps its data, and says why it cannot start.
/// Method: real processes in a temporary folder, of the server in ao and of etcd itself.
/// </summary>
[Collection(Lanes.Busy)] // Thousands of connections there could take a port that a restart needs.
public sealed class DevEtcdTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-dev-");

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 1)]
    [InlineData(false, 3)]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task It_serves_when_it_is_started_and_finds_its_data_again(bool isReal, int members)
    {
        await using (DevEtcd first = await StartAsync(isReal, members))
        {
            await using EtcdClient etcd = PatientClientOf(first);
            await etcd.Kv.PutAsync("/kept", "1");
        }

        CliException other = await Assert.ThrowsAsync<CliException>(() => StartAsync(isReal, members + 2));
        Assert.Equal("AO-CLI-9003", other.Fault.Code);

        await using DevEtcd second = await StartAsync(isReal, members);
        await using EtcdClient again = PatientClientOf(second);
        Assert.Equal("1", (await again.Kv.GetAsync("/kept"))?.Value.ToStringUtf8());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task It_passes_on_why_etcd_cannot_start(bool isReal)
    {
        await using DevEtcd holder = await StartAsync(isReal);

        CliException refused = await Assert.ThrowsAsync<CliException>(
            () => DevEtcd.StartAsync(
                Program(isReal), $"{Data}2", members: 1, holder.Members[0].Endpoint.Port, RealTime.Clock,
                CancellationToken.None));

        Assert.Equal("AO-CLI-9101", refused.Fault.Code);

        // The message may be wrapped anywhere.
        string said = string.Join(' ', refused.Fault.Details.Select(line => line.Trim()));
        Assert.Contains("address already in use", said, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task One_of_three_members_can_be_killed_and_started_again_but_no_second_one()
    {
        await using DevEtcd three = await StartAsync(isReal: false, members: 3);
        await using var etcd = TestClient.Connect($"{three.Address}");

        three.Kill("e1");
        await RealTime.Expect(three.Members[0].Process.Ended, "the end of e1");
        three.Kill("e2");
        await UntilAsync(etcd, three, EtcdRole.Follows, EtcdRole.Leads, EtcdRole.Ended);

        await three.RestartAsync(RealTime.Clock);
        await UntilAsync(etcd, three, EtcdRole.Follows, EtcdRole.Follows, EtcdRole.Leads);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private string Data => Path.Combine(_folder.FullName, "data");

    private static EtcdProgram Program(bool isReal)
    {
        if (!isReal)
        {
            return EtcdProgram.Embedded(ClusterSecret.Find());
        }

        Prerequisites.Require("etcd");
        return EtcdProgram.Real();
    }

    private static EtcdClient PatientClientOf(DevEtcd etcd) => TestClient.Connect($"{etcd.Members[0].Endpoint}");

    private static async Task UntilAsync(IEtcdClient client, DevEtcd etcd, params EtcdRole[] roles)
    {
        EtcdMemberView[] seen = [];
        await RealTime.UntilAsync(
            async () => (seen = await Task.WhenAll(etcd.Members.Select(
                member => EtcdLook.AtAsync(client, member, CancellationToken.None))))
                .Select(member => member.Role).Order().SequenceEqual(roles),
            () => string.Join(", ", seen.AsEnumerable()));
    }

    private Task<DevEtcd> StartAsync(bool isReal, int members = 1) =>
        DevEtcd.StartAsync(Program(isReal), Data, members, port: 0, RealTime.Clock, CancellationToken.None);
}
