using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Peering;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Finds out who a member is: by its folder, or else by its options and what the other members know.</summary>
/// <param name="options">Checked.</param>
/// <param name="peers">Reaches the others.</param>
internal sealed class Joining(EtcdServerOptions options, PeerSetting peers)
{
    // The member that is asked may not have applied the addition yet.
    private const int Rounds = 4;

    /// <summary>Why the others may not reach a member: they call it where the cluster has it, whatever its options say.
    /// </summary>
    /// <returns>Sentences with a space before them; empty if the options agree with the folder.</returns>
    public static string Mismatch(EtcdServerOptions options, ulong id, MemberTable members)
    {
        ImmutableArray<string> urls = Founding.PeerUrls(options);
        if (members.All.GetValueOrDefault(id) is not { } self || Founding.IsAt(self, options)
            || urls is [EtcdServerOptions.DefaultPeerUrl])
        {
            return "";
        }

        string given = string.Join(',', urls);
        if (members.All.Values.FirstOrDefault(member => Founding.IsAt(member, options)) is { } other)
        {
            return $" This is the data folder of member {self.ID:x} ({self.Name}), but {given} is the address of "
                + $"member {other.ID:x} ({other.Name}). Start each member with its own folder.";
        }

        return $" The others call this member at {string.Join(',', self.PeerURLs)}, but it was started with {given}. "
            + $"If it has moved, type: ao store member update {self.ID:x} --peer-urls {given}";
    }

    /// <summary>Finds it out.</summary>
    /// <exception cref="ServerException">The cluster has no place for this member, or cannot be reached.</exception>
    public async Task<Founding> FindAsync(CancellationToken cancelled)
    {
        if (options.DataDir is { } folder)
        {
            var disk = new FileDisk();
            var forced = new ForcedCluster(disk, folder, options.Log);
            MemberIdentity? known = MemberDisk.IdentityOf(disk, folder);
            if (options.ForceNewCluster)
            {
                return Force(forced, known, cancelled);
            }

            forced.Rearm();
            if (known is not null)
            {
                return OfKnown(known.Value);
            }
        }

        if (options.InitialClusterState is ClusterState.Existing)
        {
            return await JoinAsync(cancelled).ConfigureAwait(false);
        }

        // Founders that do not answer may not have started yet.
        var founding = Founding.Of(options);
        Greeting[] others =
        [
            .. (await AskAllAsync(options.ElectionTimeout, cancelled).ConfigureAwait(false))
                .Select(answer => answer.Greeting).OfType<Greeting>(),
        ];

        // A service manager restarts a replaced member with the command line that it has always had.
        foreach (Greeting other in others)
        {
            if (other.Members.FirstOrDefault(member => Founding.IsAt(member, options)) is { Name: "" } added)
            {
                return new(other.Identity with { MemberId = added.ID }, []);
            }
        }

        // A member that is joining knows no members yet.
        foreach (Greeting other in others.Where(
            other => other.Identity.ClusterId == founding.Identity.ClusterId && other.Members.Any()))
        {
            // With a removed id, the new folder could never be used.
            DemandUnused(other.Members.FirstOrDefault(member => Founding.IsAt(member, options))
                ?? other.Members.FirstOrDefault(member => member.ID == founding.Identity.MemberId)
                ?? throw new ServerException(
                    "AO-SRV-7011",
                    $"The running cluster has no member at {string.Join(',', Founding.PeerUrls(options))}."));
        }

        return founding;
    }

    // A member that starts again without its folder has forgotten its votes, and entries that it has acknowledged.
    private static void DemandUnused(Member self)
    {
        if (self is { ClientURLs.Count: > 0 })
        {
            throw new ServerException(
                "AO-SRV-7012",
                $"Member {self.ID:x} ({self.Name}) has run before, but this data folder is new. If its data is lost, "
                + $"run `ao store member replace {self.ID:x}`.");
        }
    }

    private Founding Force(ForcedCluster forced, MemberIdentity? known, CancellationToken cancelled)
    {
        // With a wrong path, a member that was meant to save the data would found an empty cluster.
        if (known is null
            && (Founding.Named(options).Count > 1 || options.InitialClusterState is ClusterState.Existing))
        {
            throw new ServerException("AO-RFT-6030", $"A new cluster cannot be forced from {options.DataDir}.");
        }

        MemberIdentity old = known ?? Founding.Of(options).Identity;
        return OfKnown(forced.Force(old, Founding.Self(options, old), Founding.NewId(), peers.Time, cancelled));
    }

    // The founders count only if the first start has ended before it could write them down. A folder that was restored
    // or forced has another cluster id than its options give, and begins with a snapshot that names its members.
    private Founding OfKnown(MemberIdentity known)
    {
        if (options.InitialClusterState is ClusterState.Existing)
        {
            return new(known, []);
        }

        ILookup<string, string> named = Founding.Named(options);
        bool mayBeFounder = named.Count > 1
            && Founding.IsAt(new Member { PeerURLs = { named[options.Name] } }, options);
        return mayBeFounder && Founding.Of(options) is var founding && founding.Identity == known
            ? founding
            : new(known, [Founding.Self(options, known)]);
    }

    private async Task<Founding> JoinAsync(CancellationToken cancelled)
    {
        for (int round = 1; ; round++)
        {
            (Greeting? Greeting, string Said)[] answers =
                await AskAllAsync(peers.Patience, cancelled).ConfigureAwait(false);
            foreach (Greeting other in answers.Select(answer => answer.Greeting).OfType<Greeting>())
            {
                if (other.Members.FirstOrDefault(member => Founding.IsAt(member, options)) is { } self)
                {
                    DemandUnused(self);
                    return new(other.Identity with { MemberId = self.ID }, []);
                }
            }

            if (round == Rounds || answers.Length == 0)
            {
                throw new ServerException("AO-SRV-7011", answers.Length == 0
                    ? "InitialCluster names no other member."
                    : string.Join(' ', answers.Select(answer => answer.Said)));
            }

            await Task.Delay(options.ElectionTimeout, peers.Time, cancelled).ConfigureAwait(false);
        }
    }

    private Task<(Greeting? Greeting, string Said)[]> AskAllAsync(TimeSpan patience, CancellationToken cancelled) =>
        Task.WhenAll(
            from urls in Founding.Named(options)
            where !urls.Key.Equals(options.Name, StringComparison.Ordinal)
            from url in urls
            where options.InitialCluster.Count > 1 || options.InitialClusterState is ClusterState.Existing
            select AskAsync(url, patience, cancelled));

    private async Task<(Greeting? Greeting, string Said)> AskAsync(
        string url, TimeSpan patience, CancellationToken cancelled)
    {
        using var silence = new CancellationTokenSource(patience, peers.Time);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(silence.Token, cancelled);
        try
        {
            using Stream stream = await peers.Sockets.ConnectAsync(url, over.Token).ConfigureAwait(false);
            byte[] question = new Greeting(Greeting.OwnVersion, default, []).ToBytes();
            await stream.WriteAsync(question, over.Token).ConfigureAwait(false);
            return (
                await Greeting.ReadAsync(stream, over.Token).ConfigureAwait(false),
                $"{url} knows no member at {string.Join(',', Founding.PeerUrls(options))}.");
        }
        catch (Exception failure) when (PeerSockets.IsOfConnection(failure) && !cancelled.IsCancellationRequested)
        {
            return (null, $"{url}: {(silence.IsCancellationRequested ? "no answer" : failure.Message.TrimEnd('.'))}.");
        }
    }
}
