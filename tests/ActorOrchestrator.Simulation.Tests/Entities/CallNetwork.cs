using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.Calls;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>Carries the frames of direct calls between simulated processes.</summary>
internal sealed class CallNetwork
{
    private readonly Dictionary<string, Endpoint> _endpoints = new(StringComparer.Ordinal);

    /// <summary>Gets the items of a frame, and returns after how many seconds each of its copies arrives.</summary>
    public Func<List<CallItem>, double[]> Delays { get; set; } = static _ => [0.001];

    /// <summary>How many groups of calls were sent.</summary>
    public int Groups { get; private set; }

    public void AddTo(OrchestratorOptions options) => options.CallTransport = (setting, onFrame) =>
    {
        string address = $"{setting.MemberId}#{_endpoints.Count}";
        return _endpoints[address] = new Endpoint(this, address, setting, onFrame);
    };

    private sealed record Endpoint(
        CallNetwork Network, string Address, OrchestratorSetting Setting, Action<byte[]> OnFrame) : ICallTransport
    {
        public void Send(string address, byte[] frame)
        {
            List<CallItem> items = CallFrame.Decode(frame).Items;
            Network.Groups += items.OfType<CallItem.Calls>().Count();
            Endpoint receiver = Network._endpoints[address];
            foreach (double seconds in Network.Delays(items))
            {
                // The receiver's clock runs nothing while its process is frozen or dead.
                _ = receiver.Setting.Time.CreateTimer(
                    _ => receiver.OnFrame(frame), state: null, TimeSpan.FromSeconds(seconds), Timeout.InfiniteTimeSpan);
            }
        }

        public string? FailureOf(string address) => null;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
