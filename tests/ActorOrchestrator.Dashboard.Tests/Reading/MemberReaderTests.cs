using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing.Model;
using Google.Protobuf;

namespace ActorOrchestrator.Dashboard.Tests.Reading;

/// <summary>
/// Goal: a member without an HTTP API has an alert for what it has stored about its retries.
/// Method: the members' keys in an etcd in memory.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class MemberReaderTests
{
    [Fact]
    public void Only_the_member_that_has_stored_a_failing_retry_has_an_alert()
    {
        var model = new ModelEtcd();
        FoundMembers found = model.Time.Run(async () =>
        {
            await using IEtcdClient etcd = model.CreateClient("test");
            await PutAsync(etcd, "member/a");
            await PutAsync(etcd, "member/b", "retrying/b");
            var subject = new Subject
            {
                Etcd = etcd,
                Root = KeyPrefix.Of("/r/"),
                ReservedPath = "__ao__",
                Election = KeyRange.Prefix("/r/__ao__/owner/"),
                MembersPath = "/r/__ao__/member",
                Resigned = ByteString.Empty,
                Codec = new OrchestratorOptions().Advanced.MemberCodec,
                KeyPrefixes = [],
            };
            return await new MemberReader(subject, client: null!, model.Time).FindAsync(default);
        });
        var look = new Look(default) { Members = new(found.Members, DateTimeOffset.UnixEpoch) };

        Alert alert = Assert.Single(Alerts.OfMembers(look), alert => alert.Area is Area.Member);

        Assert.Equal(("/r/__ao__/member/b", "AO-JOB-0350", "retrying/b"), (alert.Subject, alert.Code, alert.Text));
    }

    // Each value is the key's name, and all keys share a new lease.
    private static async Task PutAsync(IEtcdClient etcd, params string[] names)
    {
        LeaseGrantResponse lease = await etcd.Lease.GrantAsync(new LeaseGrantRequest { TTL = 60 });
        foreach (string name in names)
        {
            await etcd.Kv.PutAsync(new PutRequest
            {
                Key = ByteString.CopyFromUtf8($"/r/__ao__/{name}"),
                Value = ByteString.CopyFromUtf8(name),
                Lease = lease.ID,
            });
        }
    }
}
