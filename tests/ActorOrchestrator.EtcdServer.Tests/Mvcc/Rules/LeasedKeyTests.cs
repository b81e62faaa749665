using static ActorOrchestrator.EtcdServer.Tests.Mvcc.Rules.Make;

namespace ActorOrchestrator.EtcdServer.Tests.Mvcc.Rules;

/// <summary>
/// Goal: leases and the keys on them (F3, F10, P7; S25 as far as data goes).
/// Method: keys that move between leases, and the one revision of a revoke.
/// </summary>
public sealed class LeasedKeyTests
{
    private readonly PlainStore _store = NewStore();

    [Fact]
    public void F3_a_put_with_an_unknown_lease_is_refused_and_nothing_is_written()
    {
        Assert.Equal(EtcdErrorTexts.LeaseNotFound, Refusal(() => _store.Put(Put("a", "v", lease: 7))));
        Assert.Equal(1, _store.Revision);
    }

    [Fact]
    public void P7_a_key_has_the_lease_of_its_last_put_or_none()
    {
        _store.Grant(7);
        _store.Grant(8);

        Assert.Equal(("a", ""), After(() => _store.Put(Put("a", "v", lease: 7))));
        Assert.Equal(("", "a"), After(() => _store.Put(Put("a", "v", lease: 8))));
        Assert.Equal(("", ""), After(() => _store.Put(Put("a"))));
        Assert.Equal(("a b", ""), After(() => _store.Txn(Then(Put("b", "v", 7), Put("a", "v", 7)))));
        Assert.Equal(("a b", ""), After(() => _store.Put(new PutRequest { Key = Key("a"), IgnoreLease = true })));
        Assert.Equal(("b", ""), After(() => _store.DeleteRange(Delete("a"))));
        Assert.Equal(("b", ""), After(() => _store.Put(Put("a"))));
    }

    [Fact]
    public void F10_a_revoke_deletes_all_keys_in_byte_order_in_one_revision()
    {
        _store.Grant(7);
        foreach (string key in new[] { "b", "ÿ", "a", "B", "a\0" })
        {
            _store.Put(Put(key, "v", lease: 7));
        }

        _store.Put(Put("free"));
        Written<LeaseRevokeResponse> revoked = _store.Revoke(7);

        Assert.Equal(["B", "a", "a\0", "b", "ÿ"], revoked.Events.Select(change => Text(change.Kv.Key)));
        Assert.All(revoked.Events, change => Assert.Equal(8, change.Kv.ModRevision));
        Assert.Equal(8, _store.Revision);
        Assert.Equal("free", KeysOf(All(_store)));
        Assert.False(_store.HasLease(7));
    }

    [Fact]
    public void A_lease_that_is_granted_again_has_none_of_its_old_keys()
    {
        _store.Grant(7);
        _store.Put(Put("a", "v", lease: 7));
        _store.Revoke(7);

        _store.Grant(7);
        Assert.Empty(_store.KeysOf(7));
    }

    private (string Of7, string Of8) After(Action write)
    {
        write();
        return (Keys(7), Keys(8));

        string Keys(long id) => string.Join(' ', _store.KeysOf(id).Select(Text));
    }
}
