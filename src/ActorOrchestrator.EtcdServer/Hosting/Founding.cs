using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Who a member is, and with whom it begins.</summary>
/// <param name="Identity">The member.</param>
/// <param name="Members">The founders of its cluster; none if it joins one.</param>
internal sealed record Founding(MemberIdentity Identity, ImmutableArray<Member> Members)
{
    private const string DefaultToken = "etcd-cluster";

    /// <summary>A new cluster, as the options describe it. Each of several founders comes to the same one.</summary>
    /// <exception cref="ServerException">AO-SRV-7001: the initial cluster does not have this member.</exception>
    public static Founding Of(EtcdServerOptions options)
    {
        ILookup<string, string> named = Named(options);
        if (named.Count <= 1)
        {
            MemberIdentity alone = IdentityAlone(options);
            return new(alone, [Self(options, alone)]);
        }

        ImmutableArray<Member> members =
        [
            .. named.Select(urls => new Member
            {
                ID = MemberIds.OfFounder(urls, options.InitialClusterToken ?? DefaultToken),
                Name = urls.Key,
                PeerURLs = { urls.Order(StringComparer.Ordinal) },
            }),
        ];
        Member self = members.FirstOrDefault(
            member => member.Name.Equals(options.Name, StringComparison.Ordinal) && IsAt(member, options))
            ?? throw new ServerException(
                "AO-SRV-7001",
                $"InitialCluster must have this member's name with its advertised peer URLs: add "
                + $"{string.Join(',', PeerUrls(options).Select(url => $"{options.Name}={url}"))}.");
        return new(new MemberIdentity(MemberIds.OfCluster(members.Select(member => member.ID)), self.ID), members);
    }

    /// <summary>A new cluster that begins with the content of a backup. Its id depends on that content, so its members
    /// refuse those of the old cluster, and those that were restored from anything else, whatever the token.</summary>
    /// <inheritdoc cref="Of(EtcdServerOptions)"/>
    public static Founding OfRestored(EtcdServerOptions options, StoreContent content)
    {
        Founding empty = Of(options);
        ulong cluster = Hash($"{empty.Identity.ClusterId:x} {Convert.ToHexString(content.Digest())}");
        return empty with { Identity = empty.Identity with { ClusterId = cluster } };
    }

    /// <summary>The id of this member if it is one of several that have founded or restored the initial cluster.
    /// </summary>
    public static ulong IdOfFounder(EtcdServerOptions options) =>
        MemberIds.OfFounder(Named(options)[options.Name], options.InitialClusterToken ?? DefaultToken);

    /// <summary>An id that no cluster and no member has had.</summary>
    public static ulong NewId() => (ulong)new Random().NextInt64(1, long.MaxValue);

    /// <summary>The peer URLs of the initial cluster, by name.</summary>
    public static ILookup<string, string> Named(EtcdServerOptions options) => options.InitialCluster
        .Select(entry => entry.Split('=', 2, StringSplitOptions.TrimEntries))
        .ToLookup(parts => parts[0], parts => parts[^1].TrimEnd('/'), StringComparer.Ordinal);

    /// <summary>Where the other members call this one.</summary>
    public static ImmutableArray<string> PeerUrls(EtcdServerOptions options) =>
        options.InitialAdvertisePeerUrls is [EtcdServerOptions.DefaultPeerUrl]
        && Named(options) is { Count: > 1 } named && named.Contains(options.Name)
            ? [.. named[options.Name]]
            : [.. options.InitialAdvertisePeerUrls];

    /// <summary>The member that the options describe.</summary>
    public static Member Self(EtcdServerOptions options, MemberIdentity identity) =>
        new() { ID = identity.MemberId, Name = options.Name, PeerURLs = { PeerUrls(options) } };

    /// <summary>Whether a member has the peer URLs of the options.</summary>
    public static bool IsAt(Member member, EtcdServerOptions options) =>
        member.PeerURLs.Select(url => url.TrimEnd('/')).ToHashSet(StringComparer.OrdinalIgnoreCase)
            .SetEquals(PeerUrls(options).Select(url => url.TrimEnd('/')));

    private static MemberIdentity IdentityAlone(EtcdServerOptions options)
    {
        if (options.InitialClusterToken is not { } token)
        {
            // Nobody has to guess them: what makes secrets, or hashes, would load 6 MB of libraries.
            return new MemberIdentity(NewId(), NewId());
        }

        string urls = string.Join(',', options.InitialAdvertisePeerUrls.Order(StringComparer.Ordinal));
        ulong member = Hash($"{urls} {token}");
        return new MemberIdentity(Hash($"{member:x}"), member);
    }

    private static ulong Hash(string text) =>
        BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
