using ActorOrchestrator.Etcd;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Testing.Hosting;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>Goal: the calendar of a test sees every write, without reading unchanged keys again.</summary>
public sealed class StoreCopyTests
{
    [Fact]
    public async Task A_read_has_all_earlier_writes_and_keeps_the_unchanged_keys()
    {
        await using var hosts = new TestHosts(_ => { });
        await using var copy = new StoreCopy(hosts.Etcd);
        await hosts.Etcd.Kv.PutAsync("kept", "1");
        await hosts.Etcd.Kv.PutAsync("deleted", "1");
        KeyState kept = (await copy.ReadAsync()).Last();

        await hosts.Etcd.Kv.DeleteAsync(KeyRange.Single("deleted"));
        await hosts.Etcd.Kv.PutAsync("new", "1");

        KeyState[] keys = [.. await copy.ReadAsync()];
        Assert.Equal(["kept", "new"], keys.Select(state => $"{state.Key}"));
        Assert.Same(kept, keys[0]);
    }
}
