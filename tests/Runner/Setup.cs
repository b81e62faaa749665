namespace ActorOrchestrator.TestRunner;

/// <summary>Installs the programs that tests need, after saying which. On a terminal it asks first.</summary>
internal sealed class Setup
{
    /// <summary>Whether a missing program fails the run. Elsewhere its tests are named as not run.</summary>
    public required bool IsCi { get; init; }

    public required TextWriter Output { get; init; }

    /// <summary>Where a person answers; null without a terminal.</summary>
    public required TextReader? Keyboard { get; init; }

    /// <summary>Whether a package manager is on this machine.</summary>
    public required Func<string, bool> HasProgram { get; init; }

    /// <summary>Runs a command on the terminal, and returns its exit code.</summary>
    public required Func<string[], int> Execute { get; init; }

    /// <returns>Whether the run may continue.</returns>
    public bool Install(IEnumerable<Need> needs)
    {
        Need[] missing =
            [.. needs.DistinctBy(need => need.Name, StringComparer.Ordinal).Where(need => !need.IsInstalled())];
        List<(string What, string[] Command)> steps = [];
        string[] packages =
            [.. missing.Where(need => need.ChosenBy is null).SelectMany(need => need.DebianPackages)];
        if (packages is not [] && HasProgram("apt-get"))
        {
            steps.Add((
                $"{string.Join(' ', packages)}: with apt-get, as root; no service is started",
                ["sh", ".ci/install-debian.sh", .. packages]));
        }

        foreach (Need need in missing)
        {
            if (need.Conda is { } conda && HasProgram("micromamba"))
            {
                steps.Add((
                    $"{need.Name}: with micromamba from conda-forge, into {conda.Folder}",
                    ["sh", ".ci/install-conda.sh", conda.Folder, conda.Program, .. conda.Names]));
            }
        }

        if (steps is not [] && IsAllowed(steps.Select(step => step.What)))
        {
            foreach ((_, string[] command) in steps)
            {
                if (Execute(command) is not 0 and int exit)
                {
                    Output.WriteLine($"{command[1]} failed with exit code {exit}.");
                }
            }
        }

        Need[] still = [.. missing.Where(need => !need.IsInstalled())];
        foreach (Need need in still)
        {
            Output.WriteLine($"{need.Name} is missing{(IsCi ? "" : ", so its tests will not run")}. {Advice(need)}");
        }

        return !IsCi || still is [];
    }

    private string Advice(Need need) => need switch
    {
        { ChosenBy: { } variable } => $"Correct or unset {variable}, which names a program that was not found.",
        { DebianPackages.IsEmpty: true } when HasProgram("micromamba") => "Type ./build.sh install to try again.",
        { DebianPackages.IsEmpty: true } => "Install micromamba, then type ./build.sh install.",
        { Property: "NeedsNode" } => "Install it from https://nodejs.org; Debian 12's is too old.",
        _ => $"On Debian, type sudo apt-get install {string.Join(' ', need.DebianPackages)}.",
    };

    private bool IsAllowed(IEnumerable<string> steps)
    {
        Output.WriteLine("The tests need programs that are missing. To be installed:");
        foreach (string step in steps)
        {
            Output.WriteLine($"  {step}");
        }

        if (Keyboard is null || IsCi)
        {
            return true;
        }

        Output.WriteLine("Install them? [y/N]"); // A whole line, which a pipe passes on.
        return Keyboard.ReadLine()?.Trim().ToLowerInvariant() is "y" or "yes";
    }
}
