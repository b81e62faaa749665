using System.Globalization;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;

namespace Benchmarks.Jobs.Scale;

/// <summary>Processes of <see cref="ScaleProgram"/> with an etcd of their own, and what they cost that etcd.</summary>
internal sealed class ScaleService(EtcdDeployment etcd, ScaleSettings settings) : IAsyncDisposable
{
    private readonly List<MemberProcess> _members = [];

    public Witness Witness { get; } = new();

    public MemberProcess First => _members[0];

    /// <summary>The HTTP address of the first process.</summary>
    public string Url { get; private set; } = "";

    public double EtcdCpuSeconds => Usage.Of(etcd.Cluster.Members.Select(member => member.Process.Id)).CpuSeconds;

    /// <summary>Starts the first process, and waits until it runs the jobs.</summary>
    public async Task StartAsync(int jobs)
    {
        Url = await AddMemberAsync("a");
        await CallAsync(Call.Put, jobs, jobs);
        await Witness.AllStartedAsync(jobs);
    }

    /// <returns>Its HTTP address.</returns>
    public Task<string> AddMemberAsync(string name)
    {
        string[] arguments = [ScaleProgram.Verb, name, etcd.ConnectionString, $"{settings.InboxLimit}"];
        _members.Add(new MemberProcess(name, arguments, Witness) { Timeout = RowTable.RowMax });
        return _members[^1].ResultAsync();
    }

    /// <summary>Makes calls in turn to <paramref name="jobs"/> jobs from
    /// <paramref name="first"/> on.</summary>
    /// <returns>The median time of a call in milliseconds, unless the call says otherwise.</returns>
    public async Task<double> CallAsync(Call call, int count, int jobs, int first = 0, int callers = 256)
    {
        // A message to a job of the sender's own process would bypass etcd.
        MemberProcess sender = call is Call.Message or Call.PutAndAsk
            ? _members.Single(member => member.Name is ScaleProgram.Client)
            : First;
        string result = await sender.CallAsync($"{call} {count} {jobs} {first} {callers}");
        return double.Parse(result, CultureInfo.InvariantCulture);
    }

    /// <summary>What all members of etcd have sent to clients.</summary>
    public async Task<double> SentBytesAsync()
    {
        var trust = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        if (etcd.Cluster.Members[0].Tls is { } tls)
        {
            trust.CustomTrustStore.ImportFromPemFile(tls.CaFile);
        }

        using var http = new HttpClient(
            new SocketsHttpHandler { UseProxy = false, SslOptions = { CertificateChainPolicy = trust } });
        double[] sent = await Task.WhenAll(etcd.Cluster.Members.Select(
            member => Store.CountAsync(http, member.Endpoint, "etcd_network_client_grpc_sent_bytes_total")));
        return sent.Sum();
    }

    public ValueTask DisposeAsync()
    {
        _members.ForEach(member => member.Dispose());
        return etcd.DisposeAsync();
    }
}
