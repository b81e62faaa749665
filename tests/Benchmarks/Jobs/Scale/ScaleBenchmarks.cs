using ActorOrchestrator.TestSupport;
using Benchmarks.Core;

namespace Benchmarks.Jobs.Scale;

/// <summary>Whether costs follow the work that is done, and not the login, the jobs or the backlog.</summary>
internal static class ScaleBenchmarks
{
    private const string Short = "--short";
    private const string Recommended = "--recommended";

    /// <param name="arguments">Options, and rows; all if none is named.</param>
    public static async Task<int> RunAsync(string[] arguments)
    {
        ScaleSettings size = arguments.Contains(Short, StringComparer.Ordinal) ? ScaleSettings.Short : new();
        ScaleSettings settings = size with { IsRecommended = arguments.Contains(Recommended, StringComparer.Ordinal) };
        var calls = new CallRows(settings);
        await using var growth = new GrowthRows(settings);
        string peer = $"peer: {size.FewJobs:N0}";
        Row[] rows =
        [
            new("login", $"{size.LoginJobs:N0} jobs, three members, TLS, a login; peer: root", _ => calls.LoginAsync()),
            new("backlog", $"nearly {size.InboxLimit:N0} commands wait; peer: none", _ => calls.BacklogAsync()),
            new("first-reply", "a new job; peer: a later reply", _ => calls.FirstReplyAsync()),
            new("shutdown", $"SIGTERM with {size.DrainedJobs:N0} jobs; {peer}", _ => ShutdownRow.RunAsync(settings)),

            // Last, because the services that these two share would disturb other rows.
            new("allocation", $"beside {size.ManyJobs:N0} jobs; {peer}", _ => growth.AllocationAsync()),
            new("dashboard", $"a command a second, {size.ManyJobs:N0} jobs; {peer}", _ => growth.DashboardAsync()),
        ];
        string[] names = [.. arguments.Where(argument => argument is not (Short or Recommended))];
        return await RowTable.RunAsync(rows, names, async () =>
        {
            string setup = settings.IsRecommended ? "three members with TLS and a login" : "one member";
            return $"{await EtcdBinary.Current.VersionAsync()}, {setup}";
        });
    }
}
