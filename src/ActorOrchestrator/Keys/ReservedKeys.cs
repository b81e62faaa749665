using System.Text;
using ActorOrchestrator.Etcd;
using Google.Protobuf;

namespace ActorOrchestrator.Keys;

/// <summary>The keys that an orchestrator keeps for itself, below <c>{prefix}__ao__/</c>. Pure.</summary>
internal sealed class ReservedKeys
{
    public const string DefaultPath = "__ao__";

    private readonly int _below;
    private readonly byte[] _segment;
    private readonly int _shardSegments;
    private readonly int _searchFrom;

    /// <param name="prefix">Below which they lie.</param>
    /// <param name="path">The reserved path, without slashes at its ends.</param>
    /// <param name="shardSegments">How many segments below the prefix make the shard of a key.</param>
    public ReservedKeys(KeyPrefix prefix, string path, int shardSegments = 2)
    {
        _below = Encoding.UTF8.GetByteCount(prefix.Text);
        _segment = Encoding.UTF8.GetBytes("/" + path + "/");
        _shardSegments = shardSegments;

        // The reactor that places jobs has its prefix inside the reserved path of the root.
        _searchFrom = prefix.Text.Contains($"/{path}/", StringComparison.Ordinal) ? _below - 1 : 0;
        Root = $"{prefix.Text}{path}/";
        EpochRange = KeyRange.Prefix(Root + "epoch/");
    }

    /// <summary>What all of them begin with.</summary>
    public string Root { get; }

    /// <summary>The epochs of all shards.</summary>
    public KeyRange EpochRange { get; }

    /// <summary>The default of the election: its candidates are below it.</summary>
    public string Election => Root + "owner";

    /// <summary>The default of the members: their keys are below it.</summary>
    public string Members => Root + "member";

    public EtcdKey SchemaVersion => EtcdKey.Of(Root + "schema-version");

    /// <summary>The schema versions that sessions have declared, each under its lease.</summary>
    public KeyPrefix Declarations => KeyPrefix.Own(Root + "schema");

    /// <summary>The newest release of this library that has written below the prefix.</summary>
    public EtcdKey Release => EtcdKey.Of(Root + "release");

    public EtcdKey Migration => EtcdKey.Of(Root + "migration");

    /// <summary>E17: the token of the last leader that has resigned.</summary>
    public EtcdKey Resigned => EtcdKey.Of(Root + "resigned");

    /// <summary>Below it, each member says what it retries without success, under its lease.</summary>
    public string Retrying => Root + "retrying/";

    /// <summary>Writes that members ask the leader for.</summary>
    public KeyPrefix Orders(string reactor) => KeyPrefix.Own($"{Root}order/{IdText.Escape(reactor)}");

    /// <summary>Rewritten by every transaction of one tree.</summary>
    public EtcdKey Marker(string memberId, string reactor) =>
        EtcdKey.Of($"{Root}commit/{IdText.Escape(memberId)}/{IdText.Escape(reactor)}");

    /// <summary>Put by every transaction that deletes in the key's shard.</summary>
    public EtcdKey Epoch(EtcdKey key)
    {
        ReadOnlySpan<byte> below = key.Span[_below..];
        int length = 0;
        for (int i = 0; i < _shardSegments; i++)
        {
            // The last segment is the key's own name: keys of one folder share their shard.
            int slash = below[length..].IndexOf((byte)'/');
            if (slash < 0)
            {
                break;
            }

            length += slash + 1;
        }

        byte[] epoch = [.. Encoding.UTF8.GetBytes(Root + "epoch/"), .. below[..length]];
        return new EtcdKey(UnsafeByteOperations.UnsafeWrap(epoch));
    }

    /// <summary>Whether a key below the prefix is no user's: the reserved path stands somewhere in it.</summary>
    public bool Has(EtcdKey key) =>
        key.Span[Math.Min(_searchFrom, key.Span.Length)..].IndexOf(_segment) >= 0
        || (_below == 0 && key.Span.StartsWith(_segment.AsSpan(1)));
}
