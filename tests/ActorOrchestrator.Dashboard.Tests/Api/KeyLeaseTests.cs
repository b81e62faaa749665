using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Testing.Model;
using Google.Protobuf;

namespace ActorOrchestrator.Dashboard.Tests.Api;

/// <summary>
/// Goal: a listing shows the leases of its keys, also where etcd omits them.
/// Method: the model of two releases, in virtual time.
/// </summary>
public sealed class KeyLeaseTests
{
    [Theory]
    [InlineData("3.6.17")]
    [InlineData("3.7.4")]
    public void A_listing_has_the_lease_of_each_key(string version)
    {
        var model = new ModelEtcd(new ModelEtcdOptions { Version = version });
        var prefix = ByteString.CopyFromUtf8("/shop/");

        KeyList list = model.Time.Run(async () =>
        {
            await using IEtcdClient etcd = model.CreateClient("dashboard");
            await etcd.Lease.GrantAsync(new LeaseGrantRequest { ID = 7, TTL = 600 });
            await Txn.Of([.. Enumerable.Range(0, 70).Select(i => Op.Put($"/shop/{i:D2}", "v", i is 3 or 69 ? 7 : 0))])
                .CommitAsync(etcd.Kv);
            var keys = new KeyStore(new Subject
            {
                Etcd = etcd,
                KeyPrefixes = [prefix],
                Root = default!,
                ReservedPath = "",
                Election = default,
                MembersPath = "",
                Resigned = ByteString.Empty,
                Codec = null!,
            },
            new RangeReader(model.Time));
            return await keys.ListAsync(prefix, ByteString.Empty, CancellationToken.None);
        });

        Assert.Equal(["/shop/03", "/shop/69"], list.Keys.Where(key => key.Lease is not null).Select(key => key.Key));
    }
}
