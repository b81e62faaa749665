using ActorOrchestrator.EtcdServer.Tests.Mvcc;
using Google.Protobuf;

namespace ActorOrchestrator.Interop.Tests.Agreement;

/// <summary>
/// Goal: the engine answers any request, good or bad, as real etcd does (etcd.md S18, S27).
/// Method: seeded random requests without a client, so none is corrected or repeated. A failure names seed and step.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class RandomRequestTests
{
    private const int Steps = 1_500;

    public static TheoryData<int> Runs => [.. Seeds.Take(TestRun.IsLong ? 2 : 1)];

    [Theory]
    [MemberData(nameof(Runs))]
    public Task Keys_transactions_and_leases_are_answered_as_by_etcd(int seed) => CompareAsync(
        seed,
        async (pair, random) =>
        {
            var any = new RandomRequests(random, keyCount: 12);
            long lease = RandomRequests.Leases[random.Next(RandomRequests.Leases.Length)];
            return await pair.AskAsync(random.Next(40) switch
            {
                0 => new CompactionRequest { Revision = random.NextInt64(1, pair.Revision + 2), Physical = true },
                1 => new LeaseRevokeRequest { ID = lease },
                < 5 => new LeaseGrantRequest { ID = lease, TTL = 3_600 },
                < 15 => any.Put(),
                < 17 => any.Delete(),
                < 33 => Tame(any.Txn(pair.Revision, depth: 3)),
                _ => Tame(any.Range(pair.Revision)),
            });
        },
        EtcdErrorTexts.DuplicateKey, EtcdErrorTexts.Compacted, EtcdErrorTexts.FutureRevision,
        EtcdErrorTexts.LeaseNotFound, EtcdErrorTexts.KeyNotFound);

    [Theory]
    [MemberData(nameof(Runs))]
    public Task Users_roles_and_tokens_are_answered_as_by_etcd(int seed) => CompareAsync(
        seed,
        (pair, random) =>
        {
            var any = new RandomAuthRequests(random);
            IMessage request = random.Next(8) switch
            {
                0 when !pair.IsAuthOn => new LeaseGrantRequest { ID = random.Next(1, 4), TTL = 3_600 },
                < 5 => any.Change(),
                _ => any.Question(),
            };

            // Mostly recent tokens, since old ones have ended. None where only etcd 3.4 checks them.
            int login = random.Next(8) == 0 ? random.Next(2) : random.Next(Math.Max(0, pair.Logins - 6), pair.Logins);
            return pair.AskAsync(request, pair.IsAuthOn && request is not AuthenticateRequest ? login : 0);
        },
        EtcdErrorTexts.PermissionDenied, EtcdErrorTexts.UserNameEmpty, EtcdErrorTexts.InvalidAuthToken,
        EtcdErrorTexts.PermissionNotGranted, EtcdErrorTexts.AuthenticationFailed);

    private static async Task CompareAsync(int seed, Func<EtcdPair, Random, Task<string>> step, params EtcdError[] met)
    {
        foreach (EtcdBinary binary in EtcdBinary.Real)
        {
            await using var pair = new EtcdPair(
                await ServerProcess.StartAsync(new() { Binary = binary, Flags = ["--bcrypt-cost=4"] }));
            var random = new Random(seed);
            var answers = new HashSet<string>(StringComparer.Ordinal);
            for (int i = 0; i < Steps; i++)
            {
                answers.Add(await step(pair, random));
            }

            pair.Compare(seed);
            if (!Seeds.AreChosen)
            {
                Assert.All(met, error => Assert.Contains($"{error.Status} {error.Text}", answers));
            }
        }
    }

    // etcd's order of ties is unspecified; the recorded transcripts cover the other targets.
    private static RangeRequest Tame(RangeRequest range)
    {
        range.SortTarget = RangeRequest.Types.SortTarget.Key;
        return range;
    }

    // etcd panics at a put that keeps the value or lease of a key that the same transaction has deleted (T4).
    private static TxnRequest Tame(TxnRequest txn)
    {
        RequestOp[] all = [.. Operations(txn)];
        bool deletes = all.Any(operation => operation.RequestDeleteRange is not null);
        foreach (RequestOp operation in all)
        {
            if (operation.RequestRange is { } range)
            {
                Tame(range);
            }
            else if (deletes && operation.RequestPut is { } put)
            {
                (put.IgnoreValue, put.IgnoreLease) = (false, false);
            }
        }

        return txn;
    }

    private static IEnumerable<RequestOp> Operations(TxnRequest txn) => txn.Success.Concat(txn.Failure)
        .SelectMany(operation => operation.RequestTxn is { } inner ? Operations(inner) : [operation]);
}
