using System.Buffers;
using ActorOrchestrator.Keys.Snapshots;
using FsCheck;
using FsCheck.Fluent;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Keys.Snapshots;

/// <summary>
/// Goal: a member that is away for a moment has never been away, and one that stays away is gone (D10, S16).
/// Method: examples; then random keys that come and go, compared with a list of who has a key.
/// </summary>
public sealed class MemberBookTests
{
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);
    private readonly MemberBook _book = new(Codec.Json(MemberJson.Default.MemberInfo), Grace);

    [Fact]
    public void D10_A_vanished_member_stays_for_a_while_marked_as_leaving()
    {
        Assert.True(Put("k", "a", 3, now: 0));
        Assert.True(Delete("k", now: 10));

        Assert.True(_book.Members.Find("a")!.IsLeaving);
        Assert.Equal(TimeSpan.FromSeconds(15), _book.NextDrop);
        Assert.False(_book.Drop(TimeSpan.FromSeconds(15) - TimeSpan.FromTicks(1)));
        Assert.True(_book.Drop(TimeSpan.FromSeconds(15)));
        Assert.Empty(_book.Members);
        Assert.Null(_book.NextDrop);
    }

    [Fact]
    public void D10_Who_registers_again_in_time_stays_and_its_newest_info_counts()
    {
        Put("k", "a", 3, now: 0, address: "old");
        Delete("k", now: 10);

        Assert.True(Put("k", "a", 7, now: 14, address: "new"));

        Assert.False(_book.Drop(TimeSpan.FromSeconds(100)));
        RegisteredMember member = Assert.Single(_book.Members);
        Assert.Equal(("new", 7, false), (member.Info.Address, member.CreateRevision, member.IsLeaving));
    }

    [Fact]
    public void L11_What_is_no_member_is_not_counted_and_stops_nobody()
    {
        Put("k", "a", 3, now: 0);

        Assert.False(_book.Apply(EtcdKey.Of("k"), State("k", "{", 4), TimeSpan.Zero));
        Assert.False(_book.Apply(EtcdKey.Of("x"), State("x", "{", 5), TimeSpan.Zero));
        Assert.False(Delete("x", now: 1));

        Assert.Equal("a", Assert.Single(_book.Members).Id);
        Assert.False(Put("k", "a", 3, now: 0)); // The same again is no news.
    }

    [Fact]
    public void D10_Members_are_who_has_a_key_or_had_one_a_moment_ago()
    {
        Gen<(int Key, int Id, int Wait)> step =
            from key in Gen.Choose(0, 2)
            from id in Gen.Choose(-2, 2)
            from wait in Gen.Choose(0, 3)
            select (key, id, wait);
        Prop.ForAll(step.ArrayOf().ToArbitrary(), steps =>
        {
            var book = new MemberBook(Codec.Json(MemberJson.Default.MemberInfo), Grace);
            var keys = new Dictionary<int, int>();
            var left = new Dictionary<int, TimeSpan>();
            TimeSpan now = TimeSpan.Zero;
            foreach ((int key, int id, int wait) in steps)
            {
                now += TimeSpan.FromSeconds(wait);
                book.Drop(now);
                bool hadOne = keys.Remove(key, out int before);
                if (id >= 0)
                {
                    keys[key] = id;
                }

                if (hadOne && !keys.ContainsValue(before))
                {
                    left[before] = now;
                }

                book.Apply(EtcdKey.Of($"k{key}"), id < 0 ? null : Member($"k{key}", $"{id}", 3, ""), now);
                IEnumerable<(string, bool)> expected = Enumerable.Range(0, 3)
                    .Where(one => keys.ContainsValue(one)
                        || (left.TryGetValue(one, out TimeSpan at) && at + Grace > now))
                    .Select(one => ($"{one}", !keys.ContainsValue(one)));
                Assert.Equal(expected, book.Members.Select(member => (member.Id, member.IsLeaving)));
            }
        }).QuickCheckThrowOnFailure();
    }

    private static KeyState State(string key, string value, long created) =>
        new(EtcdKey.Of(key), ByteString.CopyFromUtf8(value), created, created);

    private static KeyState Member(string key, string id, long created, string address)
    {
        var buffer = new ArrayBufferWriter<byte>();
        Codec.Json(MemberJson.Default.MemberInfo).Write(new MemberInfo(id, address, "", "", default), buffer);
        return new KeyState(EtcdKey.Of(key), ByteString.CopyFrom(buffer.WrittenSpan), created, created);
    }

    private bool Put(string key, string id, long created, int now, string address = "") =>
        _book.Apply(EtcdKey.Of(key), Member(key, id, created, address), TimeSpan.FromSeconds(now));

    private bool Delete(string key, int now) => _book.Apply(EtcdKey.Of(key), null, TimeSpan.FromSeconds(now));
}
