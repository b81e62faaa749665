using System.Net;
using System.Net.Sockets;

namespace ActorOrchestrator.TestSupport.Tests;

/// <summary>Goal: test processes that run side by side never get the same port.</summary>
public sealed class FreePortsTests
{
    [Fact]
    public void Two_processes_that_begin_at_the_same_block_get_different_ports()
    {
        const int Count = FreePorts.BlockSize + 1;
        using var one = new FreePorts.Pool(firstBlock: 7);
        using var other = new FreePorts.Pool(firstBlock: 7);

        int[] all = [.. one.Take(Count), .. other.Take(Count), .. one.Take(Count)];

        Assert.Equal(3 * Count, all.Distinct().Count());
    }

    [Fact]
    public void A_port_on_which_something_listens_is_passed_over()
    {
        using var pool = new FreePorts.Pool(firstBlock: 20);
        int next = pool.Take(1)[0] + 1;
        using var listener = new TcpListener(IPAddress.Loopback, next);
        listener.Start();

        Assert.DoesNotContain(next, pool.Take(3));
    }
}
