using System.Globalization;
using System.Text;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Jobs;

/// <summary>The keys of jobs. A job is named by its <i>path</i>: its kind, a slash, and its escaped id.</summary>
/// <remarks>The leader watches <see cref="Plan"/>. What changes often lies outside it, so it wakes nobody.</remarks>
internal sealed class JobKeys
{
    /// <summary>The name of the cordon among a member's assignments. No job has it, because it has no slash.</summary>
    public const string CordonName = "cordon";

    private readonly string _root;

    /// <param name="reserved">The orchestrator's reserved path below its root, with its last slash.</param>
    public JobKeys(string reserved)
    {
        _root = reserved + "jobs/";
        Plan = KeyPrefix.Own(_root + "plan");
        Inbox = new InboxKeys(_root);
        var schema = KeySchema.Under(Plan);
        Specs = schema.Table<string, JobSpec>("spec/{path*}", JobSpec.Codec);
        Offers = schema.Table<string, Offer>("offer/{member}", OwnJson.Of(JobJson.Default.Offer));
        Claims = schema.Table<string, Claim>("claim/{path*}", OwnJson.Of(JobJson.Default.Claim));
        Assignments = schema.Table<string, Assignment>("assign/{path*}", OwnJson.Of(JobJson.Default.Assignment));
        Waits = schema.Table<string, Assignment>("wait/{path*}", OwnJson.Of(JobJson.Default.Assignment));
        Reports = KeySchema.Under(KeyPrefix.Own(_root + "report"))
            .Table<string, JobReport>("{path*}", OwnJson.Of(JobJson.Default.JobReport));
    }

    public KeyPrefix Plan { get; }

    public InboxKeys Inbox { get; }

    public KeyFamily<string, JobSpec> Specs { get; }

    /// <summary>By member id.</summary>
    public KeyFamily<string, Offer> Offers { get; }

    public KeyPrefix OffersPrefix => KeyPrefix.Own($"{Plan}offer");

    public KeyFamily<string, Claim> Claims { get; }

    public KeyPrefix ClaimsPrefix => KeyPrefix.Own($"{Plan}claim");

    /// <summary>By member and job; see <see cref="Assignment"/>.</summary>
    public KeyFamily<string, Assignment> Assignments { get; }

    /// <summary>In place of an assignment, for a job that fits nowhere.</summary>
    public KeyFamily<string, Assignment> Waits { get; }

    public KeyFamily<string, JobReport> Reports { get; }

    /// <summary>Rewritten with every change of a spec.</summary>
    public EtcdKey PutMarker => EtcdKey.Of($"{_root}put");

    /// <summary>Where the leader publishes its summary of all jobs.</summary>
    public EtcdKey Summary => EtcdKey.Of($"{_root}summary");

    public string CheckpointsPrefix => $"{_root}checkpoint/";

    public static string PrefixOf<T>(KeyFamily<string, T> family) => Encoding.UTF8.GetString(family.Head);

    /// <summary>Splits the path of an assignment into its escaped member id and the rest.</summary>
    public static (string First, string Others) Split(string path) =>
        path.IndexOf('/', StringComparison.Ordinal) is >= 0 and var slash
            ? (path[..slash], path[(slash + 1)..])
            : (path, "");

    /// <summary>The offers that can be read, by the leases of their sessions.</summary>
    public Dictionary<long, Offer> OffersIn(RangeResponse stored)
    {
        Dictionary<long, Offer> offers = [];
        foreach (KeyValue offer in stored.Kvs)
        {
            if (KeyState.Of(offer).Read(Offers.Form) is Lookup<Offer>.Found found)
            {
                offers[offer.Lease] = found.Value;
            }
        }

        return offers;
    }

    /// <summary>Where a job is assigned to a member, or waits if there is none.</summary>
    public SingleKey<Assignment> Assignment(string? member, string path) =>
        member is null ? Waits.At(path) : Assignments.At($"{IdText.Escape(member)}/{path}");

    public KeyPrefix AssignmentsOf(string member) => KeyPrefix.Own($"{Plan}assign/{IdText.Escape(member)}");

    public EtcdKey Checkpoint(string path) => EtcdKey.Of($"{_root}checkpoint/{path}");

    /// <summary>The prefix of a job's <see cref="FailureKeys"/>.</summary>
    public string FailuresOf(string path) => $"{_root}failure/{path}/";

    /// <summary>The prefix of the commands that a schedule has yet to send.</summary>
    public string OutboxOf(string path) => $"{_root}outbox/{path}/";

    /// <summary>The messages that wait for the next owner of a job.</summary>
    public EtcdKey Backlog(string address) => EtcdKey.Of($"{_root}backlog/{address}");

    /// <summary>The messages that a leader actor of release 0.5.0 has left to the singleton of the same name.</summary>
    public EtcdKey BacklogOfLeaderActor(string singleton) => Backlog(JobAddress.FromPath(singleton).Kind);

    /// <summary>Written with each claim and deleted with each release, so a version above 1 shows that an owner has
    /// ended without a release.</summary>
    public EtcdKey Unreleased(string path) => EtcdKey.Of($"{_root}unreleased/{path}");

    /// <summary>Exists while a member is cordoned. It lies where both the leader and that member watch.</summary>
    public EtcdKey Cordon(string member) => Assignment(member, CordonName).Key;

    /// <summary>Rewritten by every transaction of a session. While it exists, the session takes letters.</summary>
    public EtcdKey Marker(long lease) => EtcdKey.Of($"{_root}commit/{Hex(lease)}");

    public KeyPrefix Mailbox(long lease) => KeyPrefix.Own($"{_root}mail/{Hex(lease)}");

    private static string Hex(long lease) => lease.ToString("x16", CultureInfo.InvariantCulture);
}
