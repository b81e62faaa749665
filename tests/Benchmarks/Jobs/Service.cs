using System.Diagnostics;
using Benchmarks.Etcd;

namespace Benchmarks.Jobs;

/// <summary>Three processes that run 1,000 jobs and a singleton, with an etcd of their own if they need one.
/// </summary>
internal sealed class Service : IDisposable
{
    private const int Jobs = 1_000;

    private readonly List<MemberProcess> _members = [];

    private Service(EtcdProcess? etcd) => Etcd = etcd;

    public EtcdProcess? Etcd { get; }

    public Witness Witness { get; } = new();

    public IReadOnlyList<MemberProcess> Members => _members;

    /// <summary>From the first put until the last job ran. The members had found each other before.</summary>
    public double StartSeconds { get; private set; }

    /// <summary>Where the singleton runs. Of the peer it is the oldest node, which has the coordinator too.
    /// </summary>
    public MemberProcess Leader =>
        _members.Single(member => member.Name.Equals(Witness.MemberOf(IMember.Leader), StringComparison.Ordinal));

    public MemberProcess Follower => _members.Last(member => member != Leader);

    public static async Task<Service> StartAsync(Runner runner)
    {
        var service = new Service(runner is Runner.AkkaCluster ? null : await EtcdProcess.StartAsync());
        try
        {
            await service.FormAsync(runner);
            long start = Stopwatch.GetTimestamp();
            await service.Follower.CallAsync($"put {Jobs}");
            service.StartSeconds =
                Stopwatch.GetElapsedTime(start, await service.Witness.AllStartedAsync(Jobs)).TotalSeconds;
            return service;
        }
        catch
        {
            service.Dispose();
            throw;
        }
    }

    /// <summary>The ids of the jobs that run on a member.</summary>
    public string[] JobsOf(MemberProcess member) =>
    [
        .. Enumerable.Range(0, Jobs).Select(i => $"{i}")
            .Where(id => Witness.MemberOf(id).Equals(member.Name, StringComparison.Ordinal)),
    ];

    public void Dispose()
    {
        _members.ForEach(member => member.Dispose());
        Etcd?.Dispose();
    }

    private async Task FormAsync(Runner runner)
    {
        string address = await AddAsync("a", Etcd is null ? "" : $"{Etcd.Endpoint}");
        await Task.WhenAll(AddAsync("b", address), AddAsync("c", address));
        await Task.WhenAll(_members.Select(member => member.CallAsync("probe")));
        await Witness.StartedAsync(IMember.Leader);

        Task<string> AddAsync(string name, string joins)
        {
            _members.Add(new MemberProcess(name, [MemberProgram.Verb, $"{runner}", name, joins], Witness));
            return _members[^1].ResultAsync();
        }
    }
}
