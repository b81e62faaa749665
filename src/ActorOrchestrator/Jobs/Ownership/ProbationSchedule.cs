namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Starts jobs one group after the other when their processes have crashed repeatedly, as a
/// <see cref="ProbationPlan{TJob}"/> says.</summary>
internal sealed class ProbationSchedule(JobHost host)
{
    private const string Timer = "#probation", Code = "AO-JOB-0318";

    // The jobs of a dead process arrive in several batches, and are to be planned together.
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(250);

    private readonly List<(Admit Job, CrashRecord Record)> _arrived = [];
    private bool _isBusy;

    /// <summary>Moves a job to another stage of its probation.</summary>
    /// <param name="stage"><see cref="Probation.None"/> when it has passed, or needs no probation.</param>
    /// <param name="endsAfter">When the stage ends, counted from the start of the plan.</param>
    public delegate void Admit(Probation stage, TimeSpan endsAfter);

    public void Add(Admit job, CrashRecord record)
    {
        _arrived.Add((job, record));
        if (!_isBusy)
        {
            _isBusy = true;
            host.After(Timer, Gathering, Plan);
        }
    }

    private void Plan()
    {
        var plan = ProbationPlan.Of(_arrived);
        if (plan.Groups is not [])
        {
            TimeSpan last = plan.Delay + (plan.Period * (plan.Groups.Length - 1));
            host.Trouble(
                Code, Timer,
                $"the processes of {plan.Groups.Sum(group => group.Length)} jobs have crashed repeatedly. To find a "
                + $"job that causes that, they start in groups, the last one in {last.TotalSeconds:0} s");
        }

        _arrived.Clear();
        Array.ForEach(plan.Cleared, admit => admit(Probation.None, TimeSpan.Zero));
        host.After(Timer, plan.Delay, () => StartGroup(plan, index: 0));
    }

    private void StartGroup(ProbationPlan<Admit> plan, int index)
    {
        if (index == plan.Groups.Length)
        {
            host.Setting.Jobs.Clear(Code, Timer);
            _isBusy = _arrived.Count > 0;
            if (_isBusy)
            {
                Plan();
            }

            return;
        }

        Admit[] group = plan.Groups[index];
        TimeSpan endsAfter = plan.Delay + (plan.Period * (index + 1));
        Array.ForEach(group, admit => admit(group.Length == 1 ? Probation.Alone : Probation.InGroup, endsAfter));
        host.After(Timer, plan.Period, () =>
        {
            Array.ForEach(group, admit => admit(Probation.None, TimeSpan.Zero));
            StartGroup(plan, index + 1);
        });
    }
}
