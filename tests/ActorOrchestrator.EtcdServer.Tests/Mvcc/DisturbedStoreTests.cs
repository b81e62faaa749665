namespace ActorOrchestrator.EtcdServer.Tests.Mvcc;

/// <summary>
/// Goal: answers, changes, hashes and leases do not depend on when the store compacts, publishes or is restored.
/// Method: random requests from a seed, good and bad ones, to two stores. In one, compactions stop half-way, and now
/// and then it is replaced by one that was made from its snapshot. A failure tells the seed.
/// </summary>
public sealed class DisturbedStoreTests
{
    [Theory]
    [InlineData(0, 300, 60, 8)]
    [InlineData(1000, 100, 120, 30)]
    [InlineData(2000, 10, 1500, 400)]
    public void Disturbances_change_no_answer(int firstSeed, int histories, int requests, int keyCount) =>
        Seeds.ForEach(histories, seed => Run(new Random(seed), requests, keyCount), firstSeed);

    private static void Run(Random random, int requests, int keyCount)
    {
        var twins = new Twins();
        var any = new RandomRequests(random, keyCount);
        for (int i = 0; i < requests; i++)
        {
            switch (random.Next(40))
            {
                case 0:
                    twins.Compact(random.NextInt64(twins.CompactRevision - 1, twins.Revision + 2));
                    break;
                case 1:
                    twins.Restore();
                    break;
                case < 4:
                    twins.ToggleLease(RandomRequests.Leases[random.Next(RandomRequests.Leases.Length)]);
                    break;
                case < 8:
                    twins.HashKv(random.NextInt64(-1, twins.Revision + 2));
                    break;
                case < 12:
                    twins.CompactSome(random.Next(1, 20));
                    break;
                case < 24:
                    twins.Do(any.Put());
                    break;
                case < 27:
                    twins.Do(any.Delete());
                    break;
                case < 33:
                    twins.Do(any.Txn(twins.Revision));
                    break;
                default:
                    twins.Do(any.Range(twins.Revision));
                    break;
            }
        }

        twins.CompareAll();
    }
}
