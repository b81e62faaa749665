using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Hosting;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Peering;

namespace ActorOrchestrator.EtcdServer;

/// <summary>
/// An etcd inside this process, alone or as one member of several: its data survives the process if it has a data
/// folder.
/// </summary>
/// <remarks>
/// <para>It speaks the whole v3 API over HTTP/2, so that <c>etcdctl</c> and every client of etcd can be used, and
/// answers clients in this process without a socket. By default, only its own user can connect; see
/// <see cref="EtcdServerOptions.ListenClientUrls"/>.</para>
/// </remarks>
public sealed class EmbeddedEtcd : IAsyncDisposable
{
    private static readonly TimeSpan StopPatience = TimeSpan.FromSeconds(5);

    private readonly MemberCore _core;
    private readonly IEtcdServices _services;
    private readonly CallLedger _ledger;
    private readonly EtcdListener? _listener;
    private readonly PeerNetwork _network;
    private readonly EtcdServerOptions _options;

    private EmbeddedEtcd(ServerParts parts, EtcdListener? listener, EtcdServerOptions options)
    {
        (_core, _services, _ledger) = (parts.Core, parts.Services, parts.Ledger);
        (_listener, _network, _options) = (listener, parts.Network, options);
        JointStop = new JointStop(_core, options.ElectionTimeout, options.Time ?? ServerParts.Clock);
        Ended = EndedAsync();
        Ready = IntroduceAsync();
    }

    /// <summary>Where clients connect to; null if there is no socket.</summary>
    public EtcdAddress? Address => _listener is { Endpoints: [_, ..] endpoints } ? new EtcdAddress(endpoints) : null;

    /// <summary>Completes when the server has ended, by <see cref="DisposeAsync"/>.</summary>
    /// <exception cref="ServerException">
    /// The server had to stop: its disk failed, or it was removed from its cluster.
    /// </exception>
    public Task Ended { get; }

    /// <summary>Completes when the member has found a leader and caught up with it, which takes a running majority of
    /// the cluster. Cancelled if the server ends before.</summary>
    public Task Ready { get; }

    internal JointStop JointStop { get; }

    internal bool IsOnlyMember => _core.Members.All.Count <= 1 && _core.Standing is Standing.OnlyVoter;

    /// <summary>Starts a server. It listens when the task completes, and a single member is <see cref="Ready"/>. One of
    /// several does not wait for the others.</summary>
    /// <param name="options">Read now; changing them later has no effect.</param>
    /// <param name="cancellationToken">Cancels the start.</param>
    /// <exception cref="ServerException">The options are wrong, the folder cannot be used, an address is taken, or the
    /// cluster cannot be joined; the message says what to do.</exception>
    public static async Task<EmbeddedEtcd> StartAsync(
        EtcdServerOptions? options = null, CancellationToken cancellationToken = default)
    {
        options ??= new EtcdServerOptions();
        OptionsCheck.ThrowIfWrong(options);
        var access = new AccessRules(options);
        access.ThrowIfUnprotected();
        access.RequireSecret();
        cancellationToken.ThrowIfCancellationRequested();
        ServerParts parts = await ServerParts.OfAsync(options, cancellationToken).ConfigureAwait(false);
        EtcdListener? listener = null;
        try
        {
            foreach (string repair in parts.Core.Repairs)
            {
                ServerLog.Repaired(options.Log, repair);
            }

            Connect(parts, options.WhyAlone);
            listener = options.ListenClientUrls.Count + options.ListenMetricsUrls.Count == 0
                ? null
                : await EtcdListener.StartAsync(
                    ServerParts.Listening(options) with { LastPorts = LastPorts(parts.Core) }, parts.Services,
                    parts.State, options.Log).ConfigureAwait(false);
            bool isAlone = parts.Core.Standing is Standing.OnlyVoter;
            var server = new EmbeddedEtcd(parts, listener, options);
            if (isAlone)
            {
                // If it ends first, that says why.
                await server.Ready.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await (server.Ready.IsCompletedSuccessfully ? server.Ready : server.Ended).ConfigureAwait(false);
            }

            return server;
        }
        catch
        {
            await (listener?.StopAsync(TimeSpan.Zero) ?? Task.CompletedTask).ConfigureAwait(false);
            await parts.Core.StopAsync().ConfigureAwait(false);
            await parts.Network.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>
    /// Opens an in-process transport to the server, for one client: <c>new EtcdClient(options, transport)</c>. The
    /// client's endpoints do not matter then.
    /// </summary>
    public IEtcdTransport OpenTransport() => OpenTransport(ownThread: null, leavesCallersThread: false);

    /// <summary>
    /// Transfers leadership if this member leads, finishes the requests in progress, and stops. The folder can be
    /// opened again afterwards.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        // If that fails, the others elect a leader after their timeout, as after a crash.
        await _core.HandOverAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_listener is not null)
        {
            await _listener.StopAsync(StopPatience).ConfigureAwait(false);
        }

        await _core.StopAsync().ConfigureAwait(false);
        await _network.DisposeAsync().ConfigureAwait(false);
        await Ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    internal IEtcdTransport OpenTransport(OwnThreadQueue? ownThread, bool leavesCallersThread) =>
        new InProcessTransport(
            _services, _ledger, _options.Time ?? ServerParts.Clock,
            _options.MaxRequestBytes + ServerParts.TransportOverhead)
        {
            OwnThread = ownThread,
            LeavesCallersThread = leavesCallersThread,
        };

    /// <summary>Reads a key linearizably, which a learner refuses to do.</summary>
    /// <exception cref="RefusedException">No majority has answered.</exception>
    internal async Task ConfirmQuorumAsync()
    {
        if (_core.Standing is not Standing.Learner)
        {
            var request = new RangeRequest { Key = Google.Protobuf.ByteString.CopyFrom(0), CountOnly = true };
            _ = await _services.CallAsync(EtcdMethods.Range, request, ServerCall.Internal).ConfigureAwait(false);
        }
    }

    private static void Connect(ServerParts parts, string? whyAlone)
    {
        if (whyAlone is null)
        {
            parts.Network.Start(parts.Core);
        }
        else if (parts.Core.Standing is not Standing.OnlyVoter)
        {
            throw new ServerException("AO-SRV-7001", $"The data folder belongs to one of several members. {whyAlone}");
        }
    }

    /// <summary>The ports that the server has told its clients before, in the order of its addresses.</summary>
    private static ImmutableArray<int> LastPorts(MemberCore core) =>
    [
        .. (core.Members.All.GetValueOrDefault(core.Identity.MemberId)?.ClientURLs ?? []).Select(
            url => Uri.TryCreate(url, UriKind.Absolute, out Uri? last) ? last.Port : 0),
    ];

    // Members are told by their entries in the log who they are now: the port may be another one each time.
    private async Task IntroduceAsync()
    {
        ImmutableArray<string> urls = _options.AdvertiseClientUrls.Count > 0
            ? [.. _options.AdvertiseClientUrls]
            : [.. Address?.Endpoints.Select(endpoint => endpoint.ToString()) ?? []];
        while (!_core.IsOver)
        {
            try
            {
                await _core.IntroduceAsync(_options.Name, urls).ConfigureAwait(false);
                await StoreMoveToTlsAsync().ConfigureAwait(false);
                ServerLog.Serving(_options.Log, _options.Name, Address?.ToString() ?? "this process only");
                return;
            }
            catch (RefusedException) when (!_core.IsOver)
            {
                string hint = Joining.Mismatch(_options, _core.Identity.MemberId, _core.Members);
                PeerLog.Waiting(_options.Log, "AO-SRV-7214", hint);
                await Task.Delay(_options.HeartbeatInterval, _options.Time ?? ServerParts.Clock).ConfigureAwait(false);
            }
            catch (RefusedException)
            {
                // It has ended.
            }
        }

        throw new OperationCanceledException("The server has ended before it was ready.");
    }

    // A member that starts later, or replaces this one, knows only the stored URLs.
    private async Task StoreMoveToTlsAsync()
    {
        Member? stored = _core.Members.All.GetValueOrDefault(_core.Identity.MemberId);
        if (!IsOnlyMember && _core.Standing is Standing.Voter && _network.Self() is { } self
            && !self.PeerURLs.Equals(stored?.PeerURLs))
        {
            var update = new MemberUpdateRequest { ID = self.ID, PeerURLs = { self.PeerURLs } };
            _ = await _services.CallAsync(EtcdMethods.MemberUpdate, update, ServerCall.Internal).ConfigureAwait(false);
        }
    }

    private async Task EndedAsync()
    {
        Exception? why = await _core.Ended.ConfigureAwait(false);
        if (why is null)
        {
            return;
        }

        ServerException known = why switch
        {
            ServerException own => own,
            OutOfMemoryException full => _options.Memory.Exhausted(full),
            _ => new ServerException("AO-SRV-7004", why.Message, why),
        };
        ServerLog.Failed(_options.Log, known.Code, known);
        throw known;
    }
}
