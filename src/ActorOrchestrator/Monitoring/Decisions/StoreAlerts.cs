using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Monitoring;

/// <summary>The alerts about etcd. Pure.</summary>
internal static class StoreAlerts
{
    public const string FullCode = "AO-ETC-0522";
    public const string NearlyFullCode = "AO-JOB-0314";
    public const string UncompactedCode = "AO-TRE-2713";
    public const string ClientCertificate = "client certificate";

    // Tools that renew certificates by themselves usually do so 30 days ahead.
    private static readonly TimeSpan CertificateNotice = TimeSpan.FromDays(14);

    /// <param name="store">As it was last read.</param>
    /// <param name="isReadable">Whether keys could be read. If not, one alert stands for all endpoints.</param>
    /// <param name="now">The time.</param>
    public static ImmutableArray<Alert> Of(StoreInfo store, bool isReadable, DateTimeOffset now)
    {
        Alert[] errors =
            [.. store.Endpoints.SelectMany(endpoint => endpoint.Space?.Errors ?? []).Select(OfError).Distinct()];
        IEnumerable<Alert> silent =
            from endpoint in store.Endpoints
            where isReadable && endpoint is { Failure: not null, IsDenied: false }
            select new Alert(Severity.Warning, Area.Store, endpoint.Endpoint, $"Not responding: {endpoint.Failure}");
        bool isFull = errors.Any(alert => alert.Code is FullCode);
        IEnumerable<Alert> quota = isFull ? [] : OfQuota(store, now);
        IEnumerable<Alert> explained = errors.Select(alert => alert.Code is FullCode && store.Contents is not null
            ? alert with { Text = $"{alert.Text} {store.Contents}" }
            : alert);
        return [.. silent, .. explained, .. quota, .. OfCertificates(store, now), .. OfLearners(store.Members)];
    }

    public static Alert Unreadable(string code, string text) =>
        new(Severity.Error, Area.Store, "etcd", $"{text} Run `ao endpoint status`.") { Code = code, IsOutage = true };

    // Not the exception's message, which takes a transaction of reads for a write that may have been applied.
    public static string TextOf(EtcdException failed) =>
        $"etcd cannot be read{(failed.Endpoint is { } at ? $" at {at}" : "")}: {failed.Text.TrimEnd('.')}.";

    // The status of an endpoint has its errors only as texts, such as "memberID:7 alarm:NOSPACE ".
    private static Alert OfError(string error)
    {
        (string? code, string text) = error.Trim().Split(' ') switch
        {
            [_, "alarm:NOSPACE"] => (FullCode,
                "etcd is full and rejects writes. Run `ao store reclaim --cluster`, or delete keys."),
            [_, "alarm:CORRUPT"] => ("AO-ETC-0594", "etcd members have inconsistent data. Run `ao store alarm list`."),
            [_, "no", "leader"] => ("AO-ETC-0580", "An etcd member has no leader. Run `ao endpoint status`."),
            _ => (null, $"{error.Trim().TrimEnd('.')}. Run `ao endpoint status`."),
        };
        return new Alert(Severity.Error, Area.Store, "etcd", text) { Code = code };
    }

    private static IEnumerable<Alert> OfQuota(StoreInfo store, DateTimeOffset now)
    {
        if (store.IsUncompacted)
        {
            yield return new Alert(
                Severity.Warning, Area.Store, "etcd",
                "etcd is growing, and its history is not compacted in time. Start etcd with "
                + "--auto-compaction-retention=5m, or less, or set CompactionInterval, which needs the role root.")
            {
                Code = UncompactedCode,
            };
        }

        if (store.Usage is not { IsNearlyFull: true } usage)
        {
            yield break;
        }

        string forecast =
            store.FullAt is { } at ? $" At the current rate it will be full {TimeLeft.Until(at, now)}." : "";
        yield return new Alert(
            Severity.Warning, Area.Store, "etcd",
            $"{usage.Describe()}.{forecast} "
                + (store.Contents ?? "Run `ao store reclaim --cluster`, delete keys, or raise the quota."))
        {
            Code = NearlyFullCode,
            Deadline = store.FullAt,
        };
    }

    private static IEnumerable<Alert> OfCertificates(StoreInfo store, DateTimeOffset now) =>
        from endpoint in store.Endpoints
        from certificate in endpoint.Certificates
        where certificate.NotAfter - now < CertificateNotice
        let isExpired = certificate.NotAfter <= now
        let expiry = isExpired ? "has expired" : $"expires {TimeLeft.Until(certificate.NotAfter, now)}"
        select new Alert(
            isExpired ? Severity.Error : Severity.Warning, Area.Store,
            certificate.IsClient ? ClientCertificate : endpoint.Endpoint,
            $"The certificate {certificate.Subject} {expiry}. Renew it: new connections need a valid one.")
        {
            Code = "AO-ORC-0114",
            Deadline = certificate.NotAfter,
        };

    // A further learner beside an odd number of voters is a spare or a read replica.
    private static IEnumerable<Alert> OfLearners(ImmutableArray<StoreMember> members)
    {
        int voters = members.Count(member => member.Role is not StoreRole.Learner);
        bool isComplete = voters >= 3 && voters % 2 == 1;
        foreach (StoreMember member in members)
        {
            if (member.Name is "")
            {
                yield return Reduced(member.Id, "was added, but has never started. Start it, or remove it");
            }
            else if (member.Role is StoreRole.Learner && !isComplete)
            {
                yield return Reduced(member.Name, $"is still a learner. Run `ao store member promote {member.Id}`");
            }
        }

        static Alert Reduced(string member, string text) =>
            new(Severity.Warning, Area.Store, member, $"Redundancy is reduced: this etcd member {text}.")
            {
                Code = "AO-ORC-0113",
            };
    }
}
