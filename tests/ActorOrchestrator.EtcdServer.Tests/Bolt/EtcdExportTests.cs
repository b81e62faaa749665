using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Leases;
using static ActorOrchestrator.EtcdServer.Tests.Bolt.BoltFiles;
using static ActorOrchestrator.EtcdServer.Tests.Bolt.EtcdImportTests;

namespace ActorOrchestrator.EtcdServer.Tests.Bolt;

/// <summary>
/// Goal: an export holds what etcd itself would have stored, and never locks root out.
/// Method: a file of real etcd is imported, saved by the running server and exported; the buckets are compared.
/// </summary>
public sealed class EtcdExportTests
{
    [Fact]
    public void What_came_from_etcd_goes_back_byte_for_byte() => On(Real("etcd-3.5"), async server =>
    {
        await using IEtcdClient client = As(server, "root", "rootpw");

        EtcdExport export = await ExportAsync(client);

        BoltReader real = Read(Real("etcd-3.5")), ours = Read(BytesOf(export));
        Assert.All(["key", "lease", "auth", "authUsers", "authRoles"], bucket =>
            Assert.Equal(Texts(real.Items(bucket)), Texts(ours.Items(bucket)), StringComparer.Ordinal));
        Assert.Equal(2, Texts(ours.Items("meta")).Intersect(Texts(real.Items("meta")), StringComparer.Ordinal).Count());
        Assert.Empty(export.LostPasswords);
    });

    [Fact]
    public void A_password_set_here_is_left_out_and_can_be_set_in_etcd() => On(Real("etcd-3.5"), async server =>
    {
        await using IEtcdClient client = As(server, "root", "rootpw");
        await client.Auth.UserChangePasswordAsync(new() { Name = "ann", Password = "new" });

        EtcdExport export = await ExportAsync(client);

        User ann = User.Parser.ParseFrom(Read(BytesOf(export)).Find("authUsers", "ann"u8));
        Assert.Equal<string>(["ann"], export.LostPasswords);
        Assert.Equal((0, false, "reader"), (ann.Password.Length, ann.Options.NoPassword, ann.Roles.Single()));
    });

    [Fact]
    public void Root_needs_a_password_only_while_authentication_is_enabled() => On(Real("last-deleted"), async server =>
    {
        await using IEtcdClient client = server.Connect();
        Assert.Equal("AO-RFT-6025", (await Assert.ThrowsAsync<ServerException>(() => ExportAsync(client, "x"))).Code);
        await client.Auth.UserAddAsync(new() { Name = "root", Password = "old" });
        await client.Auth.UserGrantRoleAsync(new() { User = "root", Role = "root" });
        Assert.Equal<string>(["root"], (await ExportAsync(client)).LostPasswords);
        await client.Auth.EnableAsync(new());
        await using IEtcdClient root = As(server, "root", "old");

        ServerException refused = await Assert.ThrowsAsync<ServerException>(() => ExportAsync(root));
        EtcdExport export = await ExportAsync(root, "new");

        Assert.Equal("AO-RFT-6024", refused.Code);
        Assert.Empty(export.LostPasswords);
        User stored = User.Parser.ParseFrom(Read(BytesOf(export)).Find("authUsers", "root"u8));
        Assert.True(BCrypt.Net.BCrypt.Verify("new", stored.Password.ToStringUtf8()));
    });

    [Fact]
    public void A_lease_keeps_its_remainder_on_the_way_in_and_has_its_full_time_on_the_way_out()
    {
        // The message of etcd's leases: id 7, 100 seconds, 5 remaining.
        var lease = new BoltItem(EtcdSchema.Number(7), new byte[] { 0x08, 7, 0x10, 100, 0x18, 5 });

        On(With(Real("last-deleted"), "lease", lease), async server =>
        {
            await using IEtcdClient client = server.Connect();
            Assert.InRange((await client.Lease.TimeToLiveAsync(7)).TTL, 4, 6);
            await client.Lease.GrantAsync(new() { ID = -3, TTL = 60 });

            var exported = new EtcdDatabase(Read(BytesOf(await ExportAsync(client))));

            Assert.Equal([new LeaseItem(7, 100, 0), new LeaseItem(-3, 60, 0)], exported.Leases());
        });
    }
}
