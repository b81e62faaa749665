#:property PublishAot=false
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;

// The one program behind build.sh, build.ps1 and .ci/run, so that they cannot drift apart.
const string Solution = "ActorOrchestrator.sln";
const string Ao = "src/ActorOrchestrator.Cli", Dashboard = "src/ActorOrchestrator.Dashboard";
const string Results = "artifacts/test-results";
const string Help = """
    usage: ./build.sh [target...]      targets run in the order given; without one: build

      run [argument...]     starts a whole cluster on this machine and shows it at work; the arguments are ao dev's
      test                  builds and runs all tests; --unit leaves out what is slow or needs a server,
                            --filter EXPRESSION runs what dotnet test selects by it
      bench NAME [row...]   runs a benchmark: etcd-client, transports, store, or etcd-server, core, migration,
                            mysql or capture with the rows wanted
      pack                  packs all packages into artifacts/packages
      format                checks the formatting; --fix repairs it
      install               installs what the tests need: Debian packages, and MySQL where micromamba is
      restore, build, help
    """;

XNamespace trxSchema = "http://microsoft.com/schemas/VisualStudio/TeamTest/2010";
string program = Path.Combine(Ao, "bin", "Debug", "net10.0", OperatingSystem.IsWindows() ? "ao.exe" : "ao");
string dotnet = Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";
string home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
string mysql = Path.Combine(home, ".cache", "actororchestrator", "mysql");
string? filter = null;
bool unit = false, fix = false, interrupted = false;
string[] passedOn = [];
Process? child = null;
List<string> asked = [];
Dictionary<string, Func<int>[]> targets = new()
{
    ["run"] = [BuildAo, Run],
    ["test"] = [Install, InstallMySql, Restore, Build, Test],
    ["bench"] = [Restore, Bench],
    ["pack"] = [Pack],
    ["format"] = [Restore, Format],
    ["install"] = [Install, InstallMySql],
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
        case "--unit": unit = true; break;
        case "--fix": fix = true; break;
        case "--filter" when i + 1 < args.Length: filter = args[++i]; break;
        case ['-', ..] option: return Fail($"Unknown option '{option}': type ./build.sh help.", exit: 2);
        case var target when targets.ContainsKey(target): asked.Add(target); break;
        case var target:
            return Fail($"Unknown target '{target}'; the targets are {string.Join(", ", targets.Keys)}.", exit: 2);
    }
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
int Build() => Building(Solution);
int Restoring(string what) => Timed("Restoring", "restore", what, "--nologo", "-v", "q");

// Not dotnet build: its summary would stand above what ao or the tests print.
int Building(string what) => Timed("Building", "msbuild", what, "-nologo", "-v:q");

// A step that may take minutes says so before it begins. What it prints itself are warnings and errors.
int Timed(string step, params string[] arguments)
{
    Console.Write($"{step} … ");
    long start = Stopwatch.GetTimestamp();
    (int exit, string output) = Capture(arguments);
    Say($"{Stopwatch.GetElapsedTime(start).TotalSeconds:0.0} s");
    return output.Trim() is "" || interrupted ? exit : Fail(output.Trim(), exit);
}

// MSBuild looks at every project for seconds, also if nothing has changed.
int BuildAo()
{
    string stamp = Path.Combine(Ao, "obj", "built-from.txt");
    string sources = FingerprintOfSources();
    bool canGainPage = OnPath("node") && !File.Exists($"{Dashboard}/obj/page/index.html");
    if (!canGainPage && File.Exists(program) && File.Exists(stamp) && File.ReadAllText(stamp) == sources)
    {
        return 0;
    }

    int exit = InTurn(() => Restoring(Ao), () => Building(Ao));
    if (exit == 0)
    {
        File.WriteAllText(stamp, sources);
    }

    return exit;
}

string FingerprintOfSources()
{
    static IEnumerable<FileInfo> Below(DirectoryInfo folder) => folder.Name is "bin" or "obj" or "node_modules"
        ? []
        : folder.EnumerateFiles().Concat(folder.EnumerateDirectories().SelectMany(Below));
    IEnumerable<string> files = new DirectoryInfo(".").EnumerateFiles()
        .Concat(new[] { "src", "samples", ".ci" }.SelectMany(folder => Below(new DirectoryInfo(folder))))
        .Select(file => $"{file.FullName} {file.Length} {file.LastWriteTimeUtc.Ticks}");
    return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', files.Order()))));
}

// Not dotnet run: it looks at the project once more. Where no terminal is, ao dev ends by itself when all is done.
int Run()
{
    Say("Starting a cluster …");
    return Start([program, "dev", .. passedOn]);
}

int Bench() => Dotnet(["run", "-c", "Release", "--project", "tests/Benchmarks", "--", .. passedOn]);

// One run for each project: so a project that crashes, or finds nothing to run, is seen.
int Test()
{
    Directory.CreateDirectory(Results).Delete(recursive: true); // Results of an earlier run must not be counted.
    int exit = 0, passed = 0, failed = 0, skipped = 0;
    string[] selected = filter is null ? [] : ["--filter", filter];
    string[] withoutServer = HasMySql() ? [] : Projects("tests", "NeedsMySql", LeftOut());
    string[] projects = [.. Projects("tests", "IsTestProject", LeftOut()).Except(withoutServer)];
    foreach (string project in projects.TakeWhile(_ => !interrupted))
    {
        string name = Path.GetFileNameWithoutExtension(project);
        string trx = Path.Combine(Results, name + ".trx");
        int ended = Dotnet(["test", project, "--no-build", "--nologo", "--results-directory", Results, .. selected,
            "--logger", $"trx;LogFileName={name}.trx", "--blame-hang-timeout", "5m", "--blame-hang-dump-type", "none"]);
        XElement? results = File.Exists(trx) ? XDocument.Load(trx).Root : null;
        int Count(string counter) => (int?)results?.Descendants(trxSchema + "Counters").First().Attribute(counter) ?? 0;
        passed += Count("passed");
        failed += Count("failed");
        skipped += Count("total") - Count("executed");
        bool silent = filter is null && Count("total") == 0;
        exit = silent ? Fail($"{name} produced no results.") : ended == 0 ? exit : ended;
    }

    foreach (string project in withoutServer)
    {
        Say($"Not run: {Path.GetFileNameWithoutExtension(project)}. It needs MySQL 8.4, which micromamba installs.");
    }

    exit = passed + failed == 0 ? Fail("No test ran.") : exit;
    Say($"{passed} passed, {failed} failed{(skipped > 0 ? $", {skipped} skipped" : "")}");
    return exit;
}

string[] LeftOut() => unit ? ["NeedsEtcd", "NeedsMariaDb", "NeedsMySql", "NeedsChromium", "SlowTests"] : [];

int Pack() => Dotnet("pack", "src/Packages.proj", "-c", "Release", "--nologo", "-o", "artifacts/packages");

// The solution does not hold this file, so its folder is named.
int Format()
{
    string[] verify = fix ? [] : ["--verify-no-changes"];
    return InTurn(
        () => Dotnet(["format", Solution, "--no-restore", .. verify]),
        () => Dotnet(["format", "whitespace", ".ci", "--folder", .. verify]),
        () => OnPath("node") ? Start(["node", $"{Dashboard}/Page/build.mjs", fix ? "--fix" : "--check"])
            : Fail("The page cannot be checked: install Node.js 20.19 or later."));
}

// A test project says what it needs, such as <NeedsEtcd>true</NeedsEtcd>; nothing else is installed.
bool IsNeeded(string need) => Projects("tests", need, LeftOut()) is not [];

int Install() => Missing() is [] || (OnPath("apt-get") && Start(["sh", ".ci/install-debian.sh", .. Missing()]) == 0)
    ? 0
    : Fail($"Programs are missing: type \"sudo apt-get install {string.Join(' ', Missing())}\", then repeat.");

string[] Missing() => [.. new (string Need, string Tool, string Package)[]
    {
        ("NeedsEtcd", "etcd", "etcd-server"), ("NeedsEtcd", "etcdctl", "etcd-client"),
        ("NeedsEtcd", "node", "nodejs"), ("NeedsEtcd", "npm", "npm"), ("NeedsMariaDb", "mariadbd", "mariadb-server"),
        ("NeedsChromium", Environment.GetEnvironmentVariable("AO_CHROMIUM") ?? "chromium", "chromium"),
    }
    .Where(e => !OnPath(e.Tool) && IsNeeded(e.Need)).Select(e => e.Package)];

bool HasMySql() => File.Exists(Path.Combine(mysql, "bin", "mysqld"));

int InstallMySql() =>
    !HasMySql() && IsNeeded("NeedsMySql") && OnPath("micromamba") ? Start(["sh", ".ci/install-mysql.sh", mysql]) : 0;

bool OnPath(string tool) => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
    .Append("/usr/sbin")
    .Any(folder => File.Exists(Path.Combine(folder, tool)) || File.Exists(Path.Combine(folder, tool + ".exe")));

// What a project is stands in its own file.
string[] Projects(string folder, string wanted, params string[] unwanted)
{
    static bool Says(string path, string name) => name is "IsTestProject"
        ? path.EndsWith(".Tests.csproj", StringComparison.Ordinal)
        : XDocument.Load(path).Descendants(name).Any(property => (bool)property);
    return [.. Directory.GetDirectories(folder).SelectMany(f => Directory.GetFiles(f, "*.csproj")).Order()
        .Where(path => Says(path, wanted) && !unwanted.Any(name => Says(path, name)))];
}

int InTurn(params Func<int>[] steps) => steps.Select(step => step()).FirstOrDefault(exit => exit != 0);

int Dotnet(params string[] arguments) => Start([dotnet, .. arguments]);
int Start(string[] command) => Wait(new ProcessStartInfo(command[0], command[1..])).Exit;

(int Exit, string Output) Capture(params string[] arguments) =>
    Wait(new ProcessStartInfo(dotnet, arguments) { RedirectStandardOutput = true });

(int Exit, string Output) Wait(ProcessStartInfo start)
{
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
