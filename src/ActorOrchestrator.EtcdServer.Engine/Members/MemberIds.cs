using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace ActorOrchestrator.EtcdServer.Members;

/// <summary>Ids of members and clusters. Founders get them by etcd's rule, so each computes the same ones alone.
/// </summary>
internal static class MemberIds
{
    /// <summary>Of a member that founds a cluster.</summary>
    public static ulong OfFounder(IEnumerable<string> peerUrls, string token) =>
        Hash(Encoding.UTF8.GetBytes(string.Concat(peerUrls.Order(StringComparer.Ordinal)) + token));

    /// <summary>Of a member that is added: one that returns at the same address is another member.</summary>
    /// <param name="peerUrls">Where it will be.</param>
    /// <param name="cluster">The cluster's id.</param>
    /// <param name="index">Where the log ends now.</param>
    public static ulong OfAdded(IEnumerable<string> peerUrls, ulong cluster, long index) =>
        OfFounder(peerUrls, string.Create(CultureInfo.InvariantCulture, $" {cluster:x} {index}"));

    /// <summary>Of a cluster, from those of its founders.</summary>
    public static ulong OfCluster(IEnumerable<ulong> founders)
    {
        ulong[] ids = [.. founders.Order()];
        byte[] bytes = new byte[sizeof(ulong) * ids.Length];
        for (int i = 0; i < ids.Length; i++)
        {
            BinaryPrimitives.WriteUInt64BigEndian(bytes.AsSpan(sizeof(ulong) * i), ids[i]);
        }

        return Hash(bytes);
    }

    [SuppressMessage("Security", "CA5350", Justification = "etcd's rule for names; it protects nothing.")]
    private static ulong Hash(byte[] bytes) => BinaryPrimitives.ReadUInt64BigEndian(SHA1.HashData(bytes));
}
