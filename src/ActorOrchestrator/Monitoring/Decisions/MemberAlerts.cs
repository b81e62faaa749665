namespace ActorOrchestrator.Monitoring;

/// <summary>The alerts about a member and about the election. Pure.</summary>
internal static class MemberAlerts
{
    public static Alert NoLeader(string root) => new(
        Severity.Error, Area.Election, "Election",
        $"There is no leader under {root}, and no member is campaigning. Run `ao explain`.");

    /// <param name="member">Its name.</param>
    /// <param name="troubles">Of the member as a whole.</param>
    /// <param name="trees">Of its reactors.</param>
    /// <param name="at">When the member reported them.</param>
    public static IEnumerable<Alert> Of(
        string member, IEnumerable<Trouble> troubles, IEnumerable<TreeStatus> trees, DateTimeOffset? at)
    {
        foreach (Trouble trouble in troubles)
        {
            yield return AlertOf(trouble, trouble.Reason);
        }

        foreach (TreeStatus tree in trees)
        {
            foreach (Trouble trouble in tree.Troubles)
            {
                yield return AlertOf(trouble, $"{tree.Reactor}: {trouble.Reason}");
            }

            if (tree.Waits is WaitReason.Paused)
            {
                yield return new Alert(Severity.Warning, Area.Member, member, $"{tree.Reactor} is paused.")
                {
                    Since = at - tree.WaitsSince,
                };
            }
        }

        Alert AlertOf(Trouble trouble, string text) =>
            new(trouble.IsFatal ? Severity.Error : Severity.Warning, Area.Member, member, text)
            {
                Code = trouble.Code,
                Since = at - trouble.Since,
            };
    }
}
