namespace ActorOrchestrator.Tests.Jobs.Faults;

/// <summary>Every member of etcd applies every write, and all share this machine. So the senders slow down with the
/// number of members; otherwise sessions would expire for lack of CPU time.</summary>
internal sealed record Pace(int EtcdMembers)
{
    public static Pace Of(string connectionString) => new(connectionString.Split(';')[0].Split(',').Length);

    public PeriodicTimer Every(TimeSpan interval) => new(interval * EtcdMembers, RealTime.Clock);
}
