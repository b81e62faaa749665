namespace ActorOrchestrator.TestRunner;

/// <summary>Gets the programs that tests need, after saying which.</summary>
internal sealed class Setup
{
    /// <summary>Whether a missing program fails the run. Elsewhere its tests are skipped.</summary>
    public required bool IsCi { get; init; }

    /// <summary>Whether Debian packages are installed as root, as <c>install</c> does after asking. Otherwise they are
    /// unpacked into the cache folder, and nothing outside it changes.</summary>
    public required bool IsSystemWide { get; init; }

    public required TextWriter Output { get; init; }

    /// <summary>Where a person answers; null without a terminal.</summary>
    public required TextReader? Keyboard { get; init; }

    /// <summary>Whether a package manager is on this machine.</summary>
    public required Func<string, bool> HasProgram { get; init; }

    /// <summary>Runs a command with its output in <see cref="InstallLog"/>, and returns its exit code.</summary>
    public required Func<string[], int> Execute { get; init; }

    /// <returns>Whether the run may continue.</returns>
    public bool Install(IEnumerable<Need> needs)
    {
        Need[] missing =
            [.. needs.DistinctBy(need => need.Name, StringComparer.Ordinal).Where(need => !need.IsInstalled())];
        Step[] steps = [.. DebianSteps(missing), .. CondaSteps(missing)];
        if (steps is not [] && IsAllowed(steps))
        {
            foreach (Step step in steps)
            {
                if (Execute(step.Command) is not 0 and int exit)
                {
                    Output.WriteLine($"Getting {step.Name} failed with exit code {exit}; see {InstallLog.Path}.");
                }
            }
        }

        bool isComplete = true;
        foreach (Need need in missing.Where(need => !need.IsInstalled()))
        {
            if (need is { Fallback: { } fallback, ChosenBy: null })
            {
                Output.WriteLine($"{need.Name} is missing. {fallback}");
                continue;
            }

            isComplete = false;
            Output.WriteLine($"{need.Name} is missing{(IsCi ? "" : ", so its tests will be skipped")}. {Advice(need)}");
        }

        return !IsCi || isComplete;
    }

    private IEnumerable<Step> DebianSteps(Need[] missing)
    {
        Need[] needs = [.. missing.Where(need => need.ChosenBy is null && !need.DebianPackages.IsEmpty)];
        if (needs is [] || !HasProgram("apt-get"))
        {
            return [];
        }

        if (IsSystemWide)
        {
            string[] packages = [.. needs.SelectMany(need => need.DebianPackages)];
            return
            [
                new Step(
                    string.Join(' ', packages),
                    "with apt-get, as root, and with their dependencies; no service is started or enabled",
                    ["sh", ".ci/install-debian.sh", .. packages]),
            ];
        }

        return needs.Where(need => need.Launcher is not null).Select(need => new Step(
            need.Name,
            $"unpacked from the system's packages into {Need.Cache}",
            ["sh", ".ci/unpack-debian.sh", Need.Cache, need.Launcher!, .. need.DebianPackages]));
    }

    private IEnumerable<Step> CondaSteps(Need[] missing)
    {
        foreach (Need need in missing)
        {
            if (need.Conda is { } conda && HasProgram("micromamba"))
            {
                yield return new Step(
                    need.Name,
                    $"with micromamba from conda-forge, into {conda.Folder}",
                    ["sh", ".ci/install-conda.sh", conda.Folder, conda.Program, .. conda.Names]);
            }
        }
    }

    private string Advice(Need need) => need switch
    {
        { ChosenBy: { } variable } => $"Correct or unset {variable}, which names a program that was not found.",
        { DebianPackages.IsEmpty: true } when HasProgram("micromamba") => "Run the command again to retry.",
        { DebianPackages.IsEmpty: true } => "Install micromamba, then run the command again.",
        { Property: "NeedsNode" } => "Install it from https://nodejs.org; Debian 12's is too old.",
        _ when HasProgram("apt-get") => "Run ./build.sh install, which installs it as root.",
        _ => $"Install it and add it to the PATH. Its Debian packages are {string.Join(' ', need.DebianPackages)}.",
    };

    private bool IsAllowed(Step[] steps)
    {
        Output.WriteLine($"The tests need programs that are missing. To be installed (log: {InstallLog.Path}):");
        foreach (Step step in steps)
        {
            Output.WriteLine($"  {step.Name}: {step.How}");
        }

        if (!IsSystemWide || Keyboard is null || IsCi)
        {
            return true;
        }

        Output.WriteLine("Install them? [y/N]"); // A whole line, which a pipe passes on.
        return Keyboard.ReadLine()?.Trim().ToLowerInvariant() is "y" or "yes";
    }

    private sealed record Step(string Name, string How, string[] Command);
}
