using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Tests.Servers;
using ActorOrchestrator.Testing.Virtual;
using Google.Protobuf;
using static ActorOrchestrator.EtcdServer.Tests.Bolt.BoltFiles;

namespace ActorOrchestrator.EtcdServer.Tests.Bolt;

/// <summary>
/// Goal: a server on an imported snapshot answers what etcd answered when it saved it.
/// Method: files of real etcd with the hashes that it gave; the whole server in virtual time.
/// </summary>
public sealed class EtcdImportTests
{
    [Theory]
    [InlineData("etcd-3.4", 16, 8, 455832181u)]
    [InlineData("etcd-3.5", 16, 8, 455832181u)]
    [InlineData("compacting", 9, 8, 929190541u)]
    [InlineData("last-deleted", 4, 4, 2658655986u)]
    public void The_hash_is_etcds_and_revisions_continue(string name, long revision, long compacted, uint hash) =>
        On(Real(name), async server =>
        {
            await using IEtcdClient client = name is ['e', ..] ? As(server, "root", "rootpw") : server.Connect();

            HashKVResponse found = await client.Maintenance.HashKvAsync();

            Assert.Equal((revision, compacted, hash), (found.Header.Revision, found.CompactRevision, found.Hash));
            Assert.Equal(revision + 1, (await client.Kv.PutAsync("/new", "1")).Header.Revision);
        });

    [Fact]
    public void An_unfinished_compaction_is_finished()
    {
        EtcdImport import = Check(Real("compacting"));
        using var reader = new SnapshotReader(Open(SnapshotOf("compacting")), "snapshot");

        int records = 0;
        while (reader.TryRead(out SnapshotSection section, out ReadOnlySpan<byte> item))
        {
            records += section is SnapshotSection.Records ? Record.ReadAll(item).Count : 0;
        }

        Assert.Equal((500, 203), (import.Changes, records));
    }

    [Theory]
    [InlineData("etcd-3.4")]
    [InlineData("etcd-3.5")]
    public void History_is_there_and_a_lease_takes_its_key_along(string name) => On(Real(name), async server =>
    {
        await using IEtcdClient client = As(server, "root", "rootpw");

        RangeResponse old = await client.Kv.RangeAsync(new() { Key = Bytes("/history"), Revision = 13 });
        Assert.Equal("1", old.Kvs.Single().Value.ToStringUtf8());
        Assert.Equal([7], (await client.Lease.LeasesAsync()).Leases.Select(lease => lease.ID));
        Assert.Equal(3600, (await client.Lease.TimeToLiveAsync(7)).GrantedTTL);
        Assert.NotNull(await client.Kv.GetAsync("/leased"));
        await client.Lease.RevokeAsync(7);
        Assert.Null(await client.Kv.GetAsync("/leased"));
    });

    [Theory]
    [InlineData("etcd-3.4")]
    [InlineData("etcd-3.5")]
    public void Users_keep_their_passwords_and_permissions(string name) => On(Real(name), async server =>
    {
        await using IEtcdClient ann = As(server, "ann", "pässword");

        Assert.NotNull(await ann.Kv.GetAsync("/many/0000000"));
        Assert.Equal(EtcdErrorTexts.PermissionDenied.Text, await RefusalAsync(ann.Kv.GetAsync("/large")));
        Assert.Equal(EtcdErrorTexts.AuthenticationFailed.Text, await LoginAsync(server, "ann", "password"));
        Assert.Equal(EtcdErrorTexts.AuthenticationFailed.Text, await LoginAsync(server, "ann", ""));
        Assert.Equal(EtcdErrorTexts.NoPasswordUser.Text, await LoginAsync(server, "cert", "any"));

        // bcrypt, and so etcd, looks at 72 bytes.
        Assert.Null(await LoginAsync(server, "long", new string('x', 72) + "ignored"));
        Assert.NotNull(await LoginAsync(server, "long", new string('x', 71)));
    });

    [Theory]
    [InlineData("")]
    [InlineData("1 not base64")]
    [InlineData("$2a$99$abcdefghijklmnopqrstuvabcdefghijklmnopqrstuvwxyz01234")]
    public void A_user_with_an_invalid_hash_and_a_missing_role_works_after_a_new_password(string hash)
    {
        byte[] real = Real("etcd-3.5");
        var ann = new User { Name = Bytes("ann"), Password = Bytes(hash), Roles = { "missing", "reader" } };
        BoltItem root = new("root"u8.ToArray(), Read(real).Find("authUsers", "root"u8));

        On(With(real, "authUsers", new BoltItem(ann.Name.Memory, ann.ToByteArray()), root), async server =>
        {
            Assert.Equal(EtcdErrorTexts.AuthenticationFailed.Text, await LoginAsync(server, "ann", hash));
            await using IEtcdClient admin = As(server, "root", "rootpw");
            await admin.Auth.UserChangePasswordAsync(new() { Name = "ann", Password = "new" });
            await using IEtcdClient client = As(server, "ann", "new");
            Assert.NotNull(await client.Kv.GetAsync("/many/0000000"));
        });
    }

    [Fact]
    public void A_key_whose_lease_is_missing_stays_as_it_does_in_etcd()
    {
        byte[] file = With(Real("etcd-3.5"), "lease");

        // Lease 8 is missing too, but it was revoked, and its key with it.
        Assert.Equal<long>([7], Check(file).MissingLeases);
        On(file, async server =>
        {
            await using IEtcdClient client = As(server, "root", "rootpw");
            LeaseTimeToLiveResponse lease = await client.Lease.TimeToLiveAsync(7, keys: true);
            Assert.Equal([Bytes("/leased")], lease.Keys);
            Assert.InRange(lease.TTL, 8_999_999_000, 9_000_000_001);
        });
    }

    [Fact]
    public void A_revision_that_etcdutl_has_bumped_stays()
    {
        byte[] bumped = Write(
            ("key", Read(Real("last-deleted")).Items("key").Append(new(EtcdSchema.Revision(1_004), default))),
            ("meta", [new("scheduledCompactRev"u8.ToArray(), EtcdSchema.Revision(1_004))]));

        On(bumped, async server =>
        {
            await using IEtcdClient client = server.Connect();
            Assert.NotNull(await client.Kv.GetAsync("/kept"));
            Assert.Equal(1_005, (await client.Kv.PutAsync("/new", "1")).Header.Revision);
        });
    }

    internal static IEtcdClient As(SimServer server, string user, string password) =>
        server.Connect(options => (options.User, options.Password) = (user, password));

    internal static void On(byte[] file, Func<SimServer, Task> test)
    {
        var time = new VirtualTime();
        time.Run(() => test(new SimServer(time, Import(file))));
    }

    private static byte[] SnapshotOf(string name) => Import(Real(name)).Contents
        .Single(file => file.Key.EndsWith(".snap", StringComparison.Ordinal)).Value;

    private static async Task<string?> LoginAsync(SimServer server, string user, string password)
    {
        await using IEtcdClient client = server.Connect();
        return await RefusalAsync(client.Auth.AuthenticateAsync(new() { Name = user, Password = password }));
    }

    private static async Task<string?> RefusalAsync<T>(ValueTask<T> call) =>
        await Xunit.Record.ExceptionAsync(call.AsTask) is { } failure
            ? Assert.IsAssignableFrom<EtcdException>(failure).Text
            : null;

    private static ByteString Bytes(string text) => ByteString.CopyFromUtf8(text);
}
