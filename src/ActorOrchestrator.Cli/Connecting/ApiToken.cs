using System.Security.Cryptography;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>What callers show to members that answer beyond their own machine: a secret of the cluster, which lies in
/// etcd. Who may read there may ask the members.</summary>
/// <param name="etcd">Where it lies; it is not disposed of.</param>
/// <param name="root">Below which the cluster keeps what its members share.</param>
internal sealed class ApiToken(IEtcdClient etcd, KeyPrefix root)
{
    private const int Bytes = 32;

    /// <summary>Its key.</summary>
    public string Key { get; } = $"{root}{new OrchestratorOptions().Advanced.ReservedPath}/api-token";

    /// <summary>That of another cluster in the same etcd.</summary>
    public ApiToken Below(KeyPrefix other) => new(etcd, other);

    /// <summary>Reads it; null if nobody has made one.</summary>
    /// <exception cref="EtcdException">etcd does not answer, or refuses it.</exception>
    public async Task<string?> FindAsync(CancellationToken stop) =>
        (await etcd.Kv.GetAsync(Key, cancellationToken: stop))?.Value.ToStringUtf8();

    /// <summary>Reads it, and makes one if there is none.</summary>
    /// <exception cref="EtcdException">etcd does not answer, or refuses it.</exception>
    public async Task<string> ReadAsync(CancellationToken stop)
    {
        if (await FindAsync(stop) is { } there)
        {
            return there;
        }

        string token = New();
        var absent = new Compare
        {
            Key = ByteString.CopyFromUtf8(Key),
            Target = Compare.Types.CompareTarget.Create,
            Result = Compare.Types.CompareResult.Equal,
        };
        TxnResponse made = await Etcd.Txn.When(absent)
            .Then(new RequestOp { RequestPut = Put(token) })
            .Else(new RequestOp { RequestRange = new RangeRequest { Key = absent.Key } })
            .CommitAsync(etcd.Kv, cancellationToken: stop);
        return made.Succeeded ? token : made.Responses[0].ResponseRange.Kvs[0].Value.ToStringUtf8();
    }

    /// <summary>Makes another one; the members refuse the old one after <see cref="Limits.TokenKept"/>.</summary>
    /// <exception cref="EtcdException">etcd does not answer, or refuses it.</exception>
    public async Task<string> RenewAsync(CancellationToken stop)
    {
        string token = New();
        _ = await etcd.Kv.PutAsync(Put(token), cancellationToken: stop);
        return token;
    }

    // Hex needs no quotes anywhere.
    private static string New() => RandomNumberGenerator.GetHexString(2 * Bytes, lowercase: true);

    private PutRequest Put(string token) => new()
    {
        Key = ByteString.CopyFromUtf8(Key),
        Value = ByteString.CopyFromUtf8(token),
    };
}
