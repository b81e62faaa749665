#:property PublishAot=false
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

// The one program behind build.sh, build.cmd, build.ps1 and .ci/run, so that they cannot drift apart.
const string Solution = "ActorOrchestrator.sln", Library = "ActorOrchestrator.Library.slnf";
const string Ao = "src/ActorOrchestrator.Cli", Web = "src/ActorOrchestrator.Web";
const string Runner = "tests/Runner", Support = "tests/Support", DefaultTests = "tests/DefaultTests.proj";

// One compilation serves the tests, the benchmarks and the packages. An IDE builds Debug, in folders of its own.
const string Release = "-p:Configuration=Release", Output = "bin/Release/net11.0";
const string Help = """
    usage: ./build.sh [target...]      targets run in the order given; without one: build

      run [argument...]     starts a whole cluster on this machine and shows it at work; the arguments are ao dev's
      test                  builds and runs the default tests; unpacks missing servers into a cache folder, without root
        --slow              runs all other tests: long simulations, faults on real processes, MySQL, packaging
        --unit              runs the quick tests that need no server
        --library           builds and tests only the library: no migration, change capture or ao
        --filter EXPRESSION runs the tests that this filter of dotnet test selects, of both tiers
        --repeat N          runs the selected tests N times, two runs at once; any failure fails the run
      check                 runs the analyzers, the formatter, and the tests of the projects that your changes affect;
                            it takes the options of test
        --since COMMIT      counts the changes after this commit; by default the upstream branch, or else HEAD
      bench NAME [row...]   runs a benchmark: transports, or etcd-server, core, jobs, jobs durable, jobs scale,
                            entities, migration, mysql, capture, soak or wide with the rows wanted
      pack                  packs all packages into artifacts/packages; with --library, those of the library
      docs                  builds the manual and the API reference as a web site in artifacts/site
      publish [RUNTIME]     makes a self-contained ao in artifacts/publish, for this machine or a runtime like win-x64
      format                checks the formatting; --fix repairs it
      install               installs the programs of all tests system-wide, as root; only some slow tests need that
      build                 compiles everything with the analyzers, which run and test leave out
      restore, help
    """;

string program = Path.Combine(Ao, Output, OperatingSystem.IsWindows() ? "ao.exe" : "ao");
string dotnet = Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";
bool fix = false, interrupted = false, isLibrary = false;
string? runtime = null, since = null;
string[] passedOn = [];
Process? child = null;
List<string> asked = [], selection = [];
Dictionary<string, Func<int>[]> targets = new()
{
    ["run"] = [BuildAo, Run],
    ["test"] = [BuildRunner, Prepare, BuildTests, Test],
    ["check"] = [Restore, Build, Format, Prepare, Test],
    ["bench"] = [Restore, Bench],
    ["pack"] = [Pack],
    ["docs"] = [Restore, Docs],
    ["publish"] = [Publish],
    ["format"] = [Restore, Format],
    ["install"] = [BuildRunner, Install],
    ["restore"] = [Restore],
    ["build"] = [Restore, Build],
    ["help"] = [() => Say(Help)],
};

for (int i = 0; i < args.Length; i++)
{
    switch (args[i])
    {
        case "run" or "bench": // What follows is for the program, with or without the dashes that usually separate it.
            asked.Add(args[i]);
            passedOn = args[(i + 1)..] is ["--", .. var rest] ? rest : args[(i + 1)..];
            i = args.Length;
            break;
        case "publish" when args[(i + 1)..] is [[not '-', ..] next, ..] && next.Contains('-'):
            asked.Add(args[i]);
            runtime = args[++i];
            break;
        case "--unit" or "--slow": selection.Add(args[i]); break;
        case "--library": isLibrary = true; break;
        case "--fix": fix = true; break;
        case "--filter" or "--repeat" when i + 1 < args.Length: selection.AddRange(args[i], args[++i]); break;
        case "--since" when i + 1 < args.Length: since = args[++i]; break;
        case "--since": return Fail("--since needs a commit, such as HEAD~3.", exit: 2);
        case "--filter": return Fail("--filter needs an expression, such as FullyQualifiedName~Raft.", exit: 2);
        case "--repeat": return Fail("--repeat needs a number, such as 20.", exit: 2);
        case "--help" or "-h": return Say(Help);
        case ['-', ..] option: return Fail($"Unknown option '{option}': run ./build.sh help.", exit: 2);
        case var target when targets.ContainsKey(target): asked.Add(target); break;
        case var target:
            return Fail($"Unknown target '{target}'; the targets are {string.Join(", ", targets.Keys)}.", exit: 2);
    }
}

bool runsTests = asked.Contains("test") || asked.Contains("check");
if (selection is not [] && !runsTests)
{
    return Fail($"{selection[0]} is an option of the targets test and check: run ./build.sh help.", exit: 2);
}

if (since is not null && !asked.Contains("check"))
{
    return Fail("--since is an option of the target check: run ./build.sh help.", exit: 2);
}

if (asked.Contains("check"))
{
    if (asked.Contains("test"))
    {
        return Fail("Give only one of test and check: check runs a part of the same tests.", exit: 2);
    }

    bool hasUpstream = Process.RunAndCaptureText("git", ["rev-parse", "@{upstream}"]).ExitStatus.ExitCode == 0;
    selection.AddRange("--since", since ?? (hasUpstream ? "@{upstream}" : "HEAD"));
}

if (isLibrary)
{
    if (!runsTests && !asked.Contains("pack"))
    {
        return Fail("--library is an option of the targets test, check and pack: run ./build.sh help.", exit: 2);
    }

    selection.Add("--library");
}

// Ctrl+C reaches the child by itself. This process only has to outlive it, to hand on its exit code.
Console.CancelKeyPress += (_, pressed) => pressed.Cancel = interrupted = true;

// SIGTERM reaches this process alone: it is passed on, and the child's end is waited for as usual.
using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal =>
{
    if (child is { } running && !OperatingSystem.IsWindows())
    {
        signal.Cancel = true;
        Process.Start("kill", ["-TERM", $"{running.Id}"]);
    }
});

// Targets share steps; each step is done once.
return InTurn([.. asked.DefaultIfEmpty("build").SelectMany(target => targets[target]).Distinct()]);

int Restore() => Restoring(Solution);
int Restoring(string what) => Timed("Restoring", "restore", what, "--nologo", "-v", "q");

// Not dotnet build: its summary would stand above what ao or the tests print.
int Build() => Stamping([Ao, Runner, Support], () => MsBuild("Building and analyzing", Solution));

// Analyzers add more than half to the compiler's time. MSBuild remembers that they were left out, so build runs them.
int Compiling(string what) => MsBuild("Building", what, "-p:RunAnalyzers=false");

int MsBuild(string step, params string[] arguments) =>
    Timed(step, ["msbuild", .. arguments, "-nologo", "-v:q", "-m", Release]);

// A step that may take minutes says so before it begins. What it prints itself are warnings and errors.
int Timed(string step, params string[] arguments)
{
    Console.Write($"{step} … ");
    long start = Stopwatch.GetTimestamp();
    (int exit, string output) = Capture(arguments);
    Say($"{Stopwatch.GetElapsedTime(start).TotalSeconds:0.0} s");
    return output.Trim() is "" || interrupted ? exit : Fail(output.Trim(), exit);
}

int BuildAo() => IsBuilt(Ao, program) ? 0 : Stamping([Ao], () => Restoring(Ao), () => Compiling(Ao));

int BuildTests()
{
    if (isLibrary)
    {
        return InTurn(() => Restoring(Library), () => Compiling(Library));
    }

    if (selection.Contains("--slow") || selection.Contains("--filter"))
    {
        return IsBuilt(Runner, program) ? 0 : Stamping([Ao, Runner, Support], Restore, () => Compiling(Solution));
    }

    return IsBuilt(Support, program) ? 0 : Stamping([Ao, Support], Restore, () => Compiling(DefaultTests));
}

// MSBuild looks at every project for half a minute, also if nothing has changed. The stamp of Runner is for all tests,
// and that of Support for the default tests.
bool IsBuilt(string project, params string[] outputs)
{
    bool canGainPage = OnPath("node") && !HasPage();
    return !canGainPage && outputs.All(File.Exists) && File.Exists(StampOf(project))
        && File.ReadAllText(StampOf(project)) == FingerprintOfSources();
}

bool HasPage() => File.Exists($"{Web}/obj/page/index.html");

int Stamping(string[] projects, params Func<int>[] steps)
{
    string sources = FingerprintOfSources();
    int exit = InTurn(steps);
    foreach (string project in exit == 0 ? projects : [])
    {
        File.WriteAllText(StampOf(project), sources);
    }

    return exit;
}

string StampOf(string project) => Path.Combine(project, "obj", "built-from.txt");

string FingerprintOfSources()
{
    static IEnumerable<FileInfo> Below(DirectoryInfo folder) => folder.Name is "bin" or "obj" or "node_modules"
        ? []
        : folder.EnumerateFiles().Concat(folder.EnumerateDirectories().SelectMany(Below));
    IEnumerable<string> files = new DirectoryInfo(".").EnumerateFiles()
        .Concat(new DirectoryInfo(".").EnumerateDirectories()
            .Where(folder => folder.Name is not (".git" or "artifacts")).SelectMany(Below))
        .Select(file => $"{file.FullName} {file.Length} {file.LastWriteTimeUtc.Ticks}");
    return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', files.Order()))));
}

// Not dotnet run: it looks at the project once more. Where no terminal is, ao dev ends by itself when all is done.
int Run()
{
    Say("Starting a cluster …");
    return Start([program, "dev", .. passedOn]);
}

int Bench()
{
    if (passedOn is ["mysql" or "entities" or "wide", ..])
    {
        // As in ao: threads that spin take their time from the servers on the same cores.
        Environment.SetEnvironmentVariable("DOTNET_ThreadPool_UnfairSemaphoreSpinLimit", "0");
    }

    bool needsCurrentEtcd = passedOn is ["jobs", "scale" or "durable", ..] or ["entities", ..];
    if (needsCurrentEtcd && InTurn(BuildRunner, () => CallRunner("bench")) != 0)
    {
        return 1;
    }

    // The peers are the servers that the tests have unpacked, unless the machine has its own.
    string home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
    string unpacked = Path.Combine(home, ".cache", "actororchestrator", "bin");
    string? path = Environment.GetEnvironmentVariable("PATH");
    Environment.SetEnvironmentVariable("PATH", path + Path.PathSeparator + unpacked);
    return Dotnet(["run", "-c", "Release", "--project", "tests/Benchmarks", "--", .. passedOn]);
}

int BuildRunner() => IsBuilt(Runner, $"{Runner}/{Output}/Runner.dll")
    ? 0
    : MsBuild("Building the test runner", Runner, "-restore", "-p:RunAnalyzers=false");

int Install() => CallRunner("install");
int Prepare() => CallRunner("prepare");
int Test() => CallRunner("run");
int CallRunner(string verb) => Dotnet([$"{Runner}/{Output}/Runner.dll", verb, .. selection]);

int Pack() => Produce("artifacts/packages", "pack", isLibrary ? Library : "src/Packages.proj");

int Docs() => Dotnet("run", "--file", ".ci/docs/site.cs");

int Publish()
{
    runtime ??= PortableRuntime();
    return Produce($"artifacts/publish/{runtime}", "publish", Ao, "-r", runtime, "--self-contained");
}

// An SDK that a Linux distribution has built names its own runtime, such as ubuntu.24.04-x64, which NuGet lacks.
string PortableRuntime() =>
    Capture("msbuild", Ao, "-getProperty:NETCoreSdkPortableRuntimeIdentifier").Output.Trim();

int Produce(string folder, params string[] command)
{
    int exit = Dotnet([.. command, "-c", "Release", "--nologo", "-o", folder, "-p:RunAnalyzers=false"]);
    if (exit != 0)
    {
        return exit;
    }

    if (!HasPage())
    {
        Say("Left out: the dashboard's web page, in ao and in ActorOrchestrator.Web. Building it needs Node.js "
            + "26 or later and npm. Everything else is complete, including the HTTP API.");
    }

    return Say($"The result is in {folder}.");
}

// Checking looks only at white space, for which no project has to be loaded; a test checks the order of imports.
// Repairing also applies the rules of style, which take minutes.
int Format()
{
    string[] verify = fix ? [] : ["--verify-no-changes"];
    return InTurn(
        () => Dotnet(["format", "whitespace", "--folder", "--exclude", "**/bin", "**/obj", .. verify]),
        () => fix ? Dotnet("format", "style", Solution, "--no-restore") : 0,
        () => OnPath("node") ? Start(["node", $"{Web}/Page/build.mjs", fix ? "--fix" : "--check"])
            : Fail("The page cannot be checked: install Node.js 26 or later."));
}

bool OnPath(string tool) => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
    .Any(folder => File.Exists(Path.Combine(folder, tool)) || File.Exists(Path.Combine(folder, tool + ".exe")));

int InTurn(params Func<int>[] steps) => steps.Select(step => step()).FirstOrDefault(exit => exit != 0);

int Dotnet(params string[] arguments) => Start([dotnet, .. arguments]);
int Start(string[] command) => Wait(new ProcessStartInfo(command[0], command[1..])).Exit;

(int Exit, string Output) Capture(params string[] arguments) =>
    Wait(new ProcessStartInfo(dotnet, arguments) { RedirectStandardOutput = true });

(int Exit, string Output) Wait(ProcessStartInfo start)
{
    if (start.ArgumentList is ["msbuild" or "restore" or "format" or "pack" or "publish", ..])
    {
        // On few cores, profiling the compiler costs more than it gains.
        start.Environment["DOTNET_TieredPGO"] = "0";

        // Together, these save a twelfth of the compiler's CPU time.
        start.Environment["DOTNET_EnableWriteXorExecute"] = "0";
        start.Environment["DOTNET_gcConcurrent"] = "0";
        start.Environment["DOTNET_GCgen0size"] = "0x8000000";
    }

    using Process process = child = Process.Start(start)!;
    string output = start.RedirectStandardOutput ? process.StandardOutput.ReadToEnd() : "";
    process.WaitForExit();
    child = null;
    return (process.ExitCode, output);
}

int Say(string text)
{
    Console.WriteLine(text);
    return 0;
}

int Fail(string sentence, int exit = 1)
{
    Console.Error.WriteLine(sentence);
    return exit;
}
