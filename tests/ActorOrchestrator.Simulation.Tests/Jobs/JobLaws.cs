namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>The witness of a simulation with jobs. It lies outside etcd, and throws nothing into the jobs.</summary>
/// <param name="runs">Whether the process of an instance runs, and so could have ended it.</param>
internal sealed class JobLaws(Func<IJob, bool> runs)
{
    private readonly Dictionary<string, Track> _jobs = new(StringComparer.Ordinal);

    /// <summary>The first law that was broken; null if all hold.</summary>
    public string? Broken { get; private set; }

    /// <summary>How many instances have started after an orderly stop, and how many after any other end.</summary>
    public (int Orderly, int Others) Successions { get; private set; }

    public IEnumerable<IJob> Running => _jobs.Values.SelectMany(track => track.Open).Where(runs);

    public void OnStart(IJob job, long checkpoint)
    {
        Track track = TrackOf(job);
        foreach (IJob old in track.Open.Where(runs))
        {
            Hold(false, $"J1 {job.Id} starts on {job.MemberId} while it runs on {old.MemberId}");
        }

        bool isSameOwner = job.Token == track.Token && job.MemberId.Equals(track.Member, StringComparison.Ordinal);
        Hold(job.Token > track.Token || isSameOwner, $"J2 {job.Id} starts with token {job.Token} after {track.Token}");
        Hold(checkpoint >= track.Saved, $"J3 {job.Id} starts from {checkpoint}, and {track.Saved} was saved");
        Hold(
            track.HandedOver is not { } last || checkpoint == last,
            $"J4 {job.Id} starts from {checkpoint} after an orderly stop at {track.HandedOver}");
        Successions = track.HandedOver is null
            ? Successions with { Others = Successions.Others + 1 }
            : Successions with { Orderly = Successions.Orderly + 1 };
        (track.Token, track.Member, track.HandedOver) = (job.Token, job.MemberId, null);
        track.Open.Add(job);
    }

    /// <summary>An instance has found that it holds its job, and acts.</summary>
    public void OnStep(IJob job) => Hold(
        job.Token == TrackOf(job).Token, $"J1 {job.Id} is held with token {job.Token} after {TrackOf(job).Token}");

    public void OnSaved(IJob job, long checkpoint) => TrackOf(job).Saved = Math.Max(TrackOf(job).Saved, checkpoint);

    /// <param name="job">The instance.</param>
    /// <param name="handedOver">Its last step, if it was asked to stop and has saved that.</param>
    public void OnEnd(IJob job, long? handedOver)
    {
        Track track = TrackOf(job);
        track.Open.Remove(job);
        track.HandedOver = job.Token == track.Token ? handedOver : track.HandedOver;
    }

    public void Hold(bool holds, string law) => Broken ??= holds ? null : law;

    private Track TrackOf(IJob job) => _jobs.TryGetValue(job.Id, out Track? track) ? track : _jobs[job.Id] = new();

    private sealed class Track
    {
        public List<IJob> Open { get; } = [];

        public long Token { get; set; }

        public string Member { get; set; } = "";

        public long Saved { get; set; }

        public long? HandedOver { get; set; }
    }
}
