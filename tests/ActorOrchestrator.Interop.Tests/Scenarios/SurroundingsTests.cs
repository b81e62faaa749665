using Google.Protobuf;
using static ActorOrchestrator.OrchestratorProtocol;
using PermissionType = ActorOrchestrator.Etcd.Protocol.Permission.Types.Type;

namespace ActorOrchestrator.Interop.Tests.Scenarios;

/// <summary>
/// Goal: an etcd that is not there or that refuses is told by its code, and stops nothing else.
/// Method: a port where nobody listens; a real etcd with a user who may not write everything.
/// </summary>
public sealed class SurroundingsTests
{
    private const int SessionRefused = 1504;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(5);

    [Fact]
    public async Task A_host_starts_without_etcd_says_why_it_does_nothing_and_stops()
    {
        await using var nobody = new TcpProxy(targetPort: 1);
        nobody.Refuse();

        LiveMember member = await LiveMember.StartAsync("alone", o =>
        {
            o.UseEtcd($"{nobody.Endpoint}");
            o.Advanced.RequestTimeout = TimeSpan.FromMilliseconds(500);
            App.Idle(o);
        });
        await RealTime.UntilAsync(() => member.Log.Of(SessionRefused).Count > 0);

        OrchestratorStatus status = await member.AskAsync(new GetStatus());
        await RealTime.Expect(member.DisposeAsync().AsTask(), "the end of the host");

        Assert.Equal(OrchestratorPhase.Starting, status.Phase);
        Assert.StartsWith("AO-SES-1503 ", member.Log.Of(SessionRefused)[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_group_that_etcd_does_not_permit_is_rejected_and_the_others_are_written()
    {
        await using ServerProcess server = await ServerProcess.StartAsync();
        await using var root = TestClient.Connect($"{server.Endpoint}");
        await RestrictAsync(root.Auth);
        LiveMember member = await LiveMember.StartAsync("clerk", o =>
        {
            o.UseEtcd($"{server.Endpoint}", client => (client.User, client.Password) = ("clerk", "p"));
            o.Run((_, _) => TickResult.Commit(
                App.Set(App.Numbers, "forbidden", 1), App.Set(App.Texts, "allowed", "yes")));
        });
        await using (member)
        {
            await RealTime.Expect(SettledAsync(member, "allowed"), "the permitted group");
            await RealTime.Expect(SettledAsync(member, "forbidden"), "the other one");

            GroupOutcome.Rejected refused =
                Assert.IsType<GroupOutcome.Rejected>(await SettledAsync(member, "forbidden"));
            Assert.Equal("AO-TXN-3006", refused.Code);
            Assert.IsType<GroupOutcome.Committed>(await SettledAsync(member, "allowed"));
            Assert.True(member.IsLeader);
        }
    }

    private static async Task<GroupOutcome> SettledAsync(LiveMember member, string group)
    {
        while (true)
        {
            if (member.Events.OfType<OrchestratorEvent.GroupSettled>()
                .FirstOrDefault(one => one.Group.Name.Equals(group, StringComparison.Ordinal)) is { } settled)
            {
                return settled.Group.Outcome;
            }

            await Task.Delay(Pause, RealTime.Clock);
        }
    }

    private static async Task RestrictAsync(IEtcdAuth auth)
    {
        foreach (string name in (string[])["root", "clerk"])
        {
            await auth.UserAddAsync(new() { Name = name, Password = "p" });
            await auth.RoleAddAsync(new() { Name = name });
            await auth.UserGrantRoleAsync(new() { User = name, Role = name });
        }

        await GrantAsync(auth, PermissionType.Read, "/app/", "/app0");
        await GrantAsync(auth, PermissionType.Readwrite, "/app/__ao__/", "/app/__ao__0");
        await GrantAsync(auth, PermissionType.Readwrite, "/app/text/", "/app/text0");
        await auth.EnableAsync(new());
    }

    private static async Task GrantAsync(IEtcdAuth auth, PermissionType type, string from, string to) =>
        await auth.RoleGrantPermissionAsync(new()
        {
            Name = "clerk",
            Perm = new Permission
            {
                PermType = type,
                Key = ByteString.CopyFromUtf8(from),
                RangeEnd = ByteString.CopyFromUtf8(to),
            },
        });
}
