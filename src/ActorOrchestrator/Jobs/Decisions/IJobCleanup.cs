namespace ActorOrchestrator.Jobs;

/// <summary>The deletions that the placer cannot do by patches, because they concern keys outside its prefix. A call
/// only begins a deletion, and the placer repeats it for as long as the job exists.</summary>
internal interface IJobCleanup
{
    /// <summary>Deletes a finished job if its spec is unchanged, nobody holds it, and its inbox is empty.</summary>
    void Expire(string path, KeyState spec);

    void DeleteSchedule(string name);
}
