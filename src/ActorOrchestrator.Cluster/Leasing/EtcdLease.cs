using ActorOrchestrator.Cluster.Diagnostics;
using ActorOrchestrator.Cluster.Hosting;
using ActorOrchestrator.Cluster.Leasing;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Hosting.SBR;
using Akka.Cluster.Sharding;
using Akka.Coordination;
using Akka.Hosting.Coordination;

namespace ActorOrchestrator.Cluster;

/// <summary>A lease of Akka.Coordination that is a lock in etcd, for singletons, shards and your own use.</summary>
/// <remarks>
/// <para>A lease alone does not exclude two writers: Akka releases it before a singleton has stopped, and a paused
/// process does not know what it has missed. Guard writes by <see cref="Token"/>.</para>
/// <para>Thread-safe. Its tasks fail with <see cref="LeaseException"/> (AO-CLU-0211), and are never cancelled.</para>
/// </remarks>
public sealed class EtcdLease : Akka.Coordination.Lease
{
    private readonly SharedClient _shared;
    private readonly LeaseClient _client;

    /// <summary>Called by Akka. Get a lease from <see cref="LeaseProvider"/>, with the path of <see cref="Option"/>.
    /// </summary>
    /// <exception cref="Akka.Configuration.ConfigurationException">AO-CLU-0200: options are invalid. AO-CLU-0215: it is
    /// for a shard whose state is in the memory of one node.</exception>
    public EtcdLease(LeaseSettings settings, ExtendedActorSystem system)
        : base(settings)
    {
        ArgumentNullException.ThrowIfNull(settings);
        var extension = EtcdExtension.Get(system);

        // For a region that was started after the host, or without one.
        ShardingCheck.Run(system, settings.LeaseName);
        _shared = extension.Shared;
        _client = new LeaseClient(
            _shared,
            SettingsReader.ReadLease(settings.LeaseConfig, system.Settings.Config),
            settings.LeaseName,
            settings.OwnerName,
            token => extension.Tokens[settings.LeaseName] = token);
    }

    /// <summary>For a <c>LeaseImplementation</c>. <see cref="Singleton"/> and <see cref="Shards"/> set it, and what
    /// has to fit it.</summary>
    public static LeaseOptionBase Option { get; } = new LeaseOption(SettingsReader.LeasePath, typeof(EtcdLease));

    /// <summary>The options of a singleton that runs under this lease, and takes over as soon as it is free.</summary>
    /// <param name="role">Only nodes with this role run it; null for all.</param>
    public static ClusterSingletonOptions Singleton(string? role = null) => new()
    {
        Role = role,
        LeaseImplementation = Option,
        LeaseRetryInterval = Limits.LeaseRetry,
        LogSingletonIdentificationFailure = false,
    };

    /// <summary>The options of shards that run under this lease, and move as soon as it is free.</summary>
    /// <remarks>
    /// The coordinator keeps its state in Distributed Data, so no journal is needed. Set other options on the result,
    /// such as <see cref="ShardOptions.RememberEntities"/>, which by default uses Distributed Data too. With a journal
    /// that all nodes share, <see cref="ShardOptions.StateStoreMode"/> may be set back to <c>Persistence</c>. All nodes
    /// need the same mode.
    /// </remarks>
    /// <param name="role">Only nodes with this role host shards; null for all.</param>
    /// <example><code>
    /// akka.WithShardRegion&lt;Tenant&gt;("tenants", Tenant.Props, extractor, EtcdLease.Shards());
    /// </code></example>
    public static ShardOptions Shards(string? role = null) => new()
    {
        Role = role,
        LeaseImplementation = Option,
        LeaseRetryInterval = Limits.LeaseRetry,
        StateStoreMode = StateStoreMode.DData,
    };

    /// <summary>
    /// A split-brain resolver that uses etcd as the arbiter, with matching timings. Of the sides that can reach etcd,
    /// the larger one survives; while none can, all wait. A split that heals meanwhile downs nobody.
    /// </summary>
    /// <remarks>A side that is cut off from etcd keeps running, so give every singleton and shard the lease.</remarks>
    /// <param name="stableAfter">How long a node has to be unreachable. The default is 7 seconds; 1 second to 1 hour.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">It is outside these bounds.</exception>
    public static SplitBrainResolverOption Majority(TimeSpan? stableAfter = null)
    {
        TimeSpan stable = stableAfter ?? TimeSpan.FromSeconds(7);
        ArgumentOutOfRangeException.ThrowIfLessThan(stable, TimeSpan.FromSeconds(1), nameof(stableAfter));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(stable, TimeSpan.FromHours(1), nameof(stableAfter));
        return new MajorityOption(stable);
    }

    /// <summary>The fencing token of a singleton, of a sharded entity, or of a child of either.</summary>
    /// <remarks>Read it once, when the actor starts. In etcd, put <see cref="FencingToken.Guard"/> into each
    /// transaction. Any other store has to refuse a <see cref="FencingToken.CreateRevision"/> below the highest that it
    /// has seen for this singleton or shard. If the lease is lost already, this is the token that it had.</remarks>
    /// <exception cref="InvalidOperationException">AO-CLU-0212: the actor does not run under this lease.</exception>
    public static FencingToken Token(IActorContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        var tokens = EtcdExtension.Get(context.System).Tokens;
        return NamesAbove(context.Self.Path, context.System.Name).Select(tokens.GetValueOrDefault)
            .FirstOrDefault(token => token is not null)
            ?? throw new InvalidOperationException(
                $"AO-CLU-0212  {context.Self.Path} does not run under an etcd lease. Pass EtcdLease.Singleton() to "
                + "WithSingleton, or EtcdLease.Shards() to WithShardRegion.");
    }

    /// <summary>Whether it is held, computed now from the local deadline. Does not ask etcd.</summary>
    public override bool CheckLease() => _client.IsHeld;

    /// <inheritdoc cref="Acquire(Action{Exception})"/>
    public override Task<bool> Acquire() => Acquire(null);

    /// <summary>Takes the lease if it is free. While etcd is unresponsive, it waits.</summary>
    /// <param name="leaseLostCallback">Called once, on the thread pool, if the lease ends without a release.</param>
    /// <returns>False only if another owner holds it, or if <see cref="Release"/> came in between.</returns>
    /// <exception cref="LeaseTimeoutException">
    /// etcd did not respond within the operation timeout plus the configured patience.
    /// </exception>
    public override async Task<bool> Acquire(Action<Exception>? leaseLostCallback)
    {
        long began = _shared.Time.GetTimestamp();
        string outcome = "failed";
        try
        {
            bool isHeld = await _client.AcquireAsync(leaseLostCallback is null ? null : Tell).ConfigureAwait(false);
            outcome = isHeld ? "acquired" : "taken";
            return isHeld;
        }
        catch (Exception failure)
        {
            throw Failed($"Acquiring {Settings.LeaseName}", failure);
        }
        finally
        {
            _shared.Instruments.AcquireDuration.Record(
                _shared.Time.GetElapsedTime(began).TotalSeconds, Instruments.Outcome(outcome));
        }

        void Tell(TenureEnd end) =>
            leaseLostCallback(new LeaseException($"AO-CLU-0210  Lost the lease {Settings.LeaseName}: {end}."));
    }

    /// <summary>
    /// Releases the lease, and cancels a pending acquisition. The lease counts as not held as soon as this is called.
    /// </summary>
    /// <returns>True, even if it was not held.</returns>
    /// <exception cref="LeaseTimeoutException">etcd did not respond. The key is deleted later, or expires.</exception>
    public override async Task<bool> Release()
    {
        try
        {
            await _client.ReleaseAsync().ConfigureAwait(false);
            return true;
        }
        catch (Exception failure)
        {
            throw Failed($"Releasing {Settings.LeaseName}", failure);
        }
    }

    /// <summary>Akka's split-brain resolver would wait for ever for a cancelled task.</summary>
    internal static LeaseException Failed(string what, Exception failure) => failure is TimeoutException
        ? new LeaseTimeoutException($"AO-CLU-0211  {what} has timed out. {failure.Message}", failure)
        : new LeaseException($"AO-CLU-0211  {what} has failed. {failure.Message}", failure);

    /// <summary>The names that Akka would give to the lease of each ancestor, the nearest first.</summary>
    private static IEnumerable<string> NamesAbove(ActorPath path, string system)
    {
        for (; path.Depth > 1; path = path.Parent)
        {
            yield return $"{system}-singleton-{path}";
            yield return
                $"{system}-shard-{Uri.UnescapeDataString(path.Parent.Name)}-{Uri.UnescapeDataString(path.Name)}";
        }
    }
}
