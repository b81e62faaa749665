using ActorOrchestrator.TestRunner;

namespace ActorOrchestrator.TestSupport.Tests.Runner;

/// <summary>Goal: temporary files go to memory only where every test can work there.</summary>
public sealed class ScratchFolderTests
{
    [Theory]
    [InlineData("tmpfs /dev/shm tmpfs rw,relatime 0 0", 20, true)]
    [InlineData("tmpfs /dev/shm tmpfs rw,relatime 0 0", 1, false)]
    [InlineData("shm /dev/shm tmpfs rw,nosuid,noexec 0 0", 20, false)]
    [InlineData("tmpfs /dev/shm tmpfs rw 0 0\nshm /dev/shm tmpfs ro 0 0", 20, false)]
    [InlineData("/dev/vda / ext4 rw 0 0", 20, false)]
    public void Shared_memory_is_used_if_it_is_large_and_can_run_programs(string mounts, long gibibytes, bool isUsed) =>
        Assert.Equal(isUsed, ScratchFolder.IsSuitable(mounts.Split('\n'), gibibytes << 30));
}
