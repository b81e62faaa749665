using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Snapshots;
using static ActorOrchestrator.EtcdServer.Tests.Bolt.BoltFiles;
using static ActorOrchestrator.EtcdServer.Tests.Bolt.EtcdImportTests;

namespace ActorOrchestrator.EtcdServer.Tests.Bolt;

/// <summary>
/// Goal: a backup holds what etcd itself would have stored, and an export never locks root out.
/// Method: a file of real etcd is imported, and saved by the running server; the buckets are compared.
/// </summary>
public sealed class EtcdExportTests
{
    private static readonly string TooLong = new('x', 73);

    [Fact]
    public void What_came_from_etcd_goes_back_byte_for_byte() => On(Real("etcd-3.5"), async server =>
    {
        await using IEtcdClient client = As(server, "root", "rootpw");

        byte[] backup = await SaveAsync(client);
        BoltReader real = Read(Real("etcd-3.5")), ours = Read(backup);
        Assert.All(["key", "lease", "auth", "authUsers", "authRoles"], bucket =>
            Assert.Equal(Texts(real.Items(bucket)), Texts(ours.Items(bucket)), StringComparer.Ordinal));
        Assert.Equal(2, Texts(ours.Items("meta")).Intersect(Texts(real.Items("meta")), StringComparer.Ordinal).Count());
        Assert.Empty(EtcdExport.LockedOut(Check(backup).Content.Auth));
    });

    [Fact]
    public void A_password_set_here_works_in_etcd_unless_it_is_too_long_for_bcrypt() =>
        On(Real("etcd-3.5"), async server =>
        {
            await using IEtcdClient client = As(server, "root", "rootpw");
            await client.Auth.UserChangePasswordAsync(new() { Name = "ann", Password = "new" });
            await client.Auth.UserChangePasswordAsync(new() { Name = "long", Password = TooLong });

            byte[] backup = await SaveAsync(client);
            User ann = User.Parser.ParseFrom(Read(backup).Find("authUsers", "ann"u8));

            Assert.True(BCrypt.Net.BCrypt.Verify("new", ann.Password.ToStringUtf8()));
            Assert.Equal<string>(["long"], EtcdExport.LockedOut(Check(backup).Content.Auth));
            await using IEtcdClient restored = new Servers.SimServer(server.Time, Import(backup)).Connect();
            await restored.Auth.AuthenticateAsync(new() { Name = "long", Password = TooLong });
        });

    [Fact]
    public void Root_needs_a_password_only_while_authentication_is_enabled() => On(Real("last-deleted"), async server =>
    {
        await using IEtcdClient client = server.Connect();
        StoreContent without = Check(await SaveAsync(client)).Content;
        await client.Auth.UserAddAsync(new() { Name = "root", Password = TooLong });
        StoreContent off = Check(await SaveAsync(client)).Content;
        StoreContent on = off with { Auth = off.Auth with { IsEnabled = true } };

        EtcdExport.Export(off);
        byte[] export = BytesOf(EtcdExport.Export(EtcdExport.WithRootPassword(on, "new")));

        Assert.Equal(
            "AO-RFT-6025", Assert.Throws<ServerException>(() => EtcdExport.WithRootPassword(without, "x")).Code);
        Assert.Equal("AO-RFT-6024", Assert.Throws<ServerException>(() => EtcdExport.Export(on)).Code);
        User stored = User.Parser.ParseFrom(Read(export).Find("authUsers", "root"u8));
        Assert.True(BCrypt.Net.BCrypt.Verify("new", stored.Password.ToStringUtf8()));
    });

    [Fact]
    public void A_lease_keeps_its_remainder_in_a_backup_but_not_through_etcd()
    {
        // The message of etcd's leases: id 7, 100 seconds, 5 remaining.
        var lease = new BoltItem(EtcdSchema.Number(7), new byte[] { 0x08, 7, 0x10, 100, 0x18, 5 });
        On(With(Real("last-deleted"), "lease", lease), async server =>
        {
            await using IEtcdClient client = server.Connect();
            Assert.InRange((await client.Lease.TimeToLiveAsync(7)).TTL, 4, 6);
            await client.Lease.GrantAsync(new() { ID = -3, TTL = 60 });

            byte[] backup = await SaveAsync(client);
            byte[] changed = [.. backup];
            (BoltMeta.Read(backup)!.Value with { Txn = 2 }).Write(changed, 0);

            Assert.Equal<LeaseItem>([new(7, 100, 5), new(-3, 60, 0)], Check(backup).Content.Leases);
            Assert.Equal<LeaseItem>([new(7, 100, 0), new(-3, 60, 0)], Check(changed).Content.Leases);
        });
    }
}
