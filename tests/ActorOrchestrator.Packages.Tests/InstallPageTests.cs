using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: docs/operate/installing.md installs an <c>ao</c> that the users of the systemd units can run.
/// Method: the page's commands run with the strictest umask, and with a temporary folder in place of the root folder.
/// </summary>
[Collection(PackedFeedTests.Name)]
[UnsupportedOSPlatform("windows")]
public sealed partial class InstallPageTests(PackedFeed feed) : IDisposable
{
    private const string Nobody = "65534";

    // The page's own publish would compile everything again, so the result of PackedFeed is copied in its place.
    private const string Preparation = """
        mkdir -p opt etc/default etc/systemd/system checkout/docs checkout/artifacts/publish
        chmod 755 . opt
        cd checkout
        umask 077
        cp -R "$OPERATE" docs/operate
        cp -R "$PUBLISHED" artifacts/publish/linux-x64
        echo 'test "$*" = "publish linux-x64"' > build.sh
        chmod u+x build.sh
        sudo() { "$@"; }
        systemctl() { :; }
        """;

    private readonly string _root = Directory.CreateTempSubdirectory("ao-install-").FullName;

    [GeneratedRegex("^```bash\n(?<commands>.*?)^```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex ShellBlock { get; }

    [GeneratedRegex(@"(?<=^|[\s=<>'""])/(?=\w)")]
    private static partial Regex StartOfAbsolutePath { get; }

    [GeneratedRegex(@"^ExecStart=(?<program>\S+)", RegexOptions.Multiline)]
    private static partial Regex ExecStart { get; }

    [UnixFact]
    public void The_commands_of_the_page_install_an_ao_that_every_user_can_run()
    {
        string commands = CommandsOf("On a server") + CommandsOf("On three machines with systemd");
        var shell = new UserShell(
            _root, ("ROOT", _root), ("OPERATE", Checkout.PathOf("docs/operate")),
            ("PUBLISHED", feed.PublishAo(RuntimeInformation.RuntimeIdentifier)));

        shell.Run("sh", "-ec", $"{Preparation}\n{StartOfAbsolutePath.Replace(commands, "\"$$ROOT\"/")}");

        string ao = _root + Assert.Single(Directory.GetFiles($"{_root}/etc/systemd/system", "*.service")
            .Select(unit => ExecStart.Match(File.ReadAllText(unit)).Groups["program"].Value)
            .Distinct(StringComparer.Ordinal));
        Assert.All(Directory.GetFileSystemEntries($"{_root}/opt", "*", SearchOption.AllDirectories), path =>
        {
            bool needsExecute = Directory.Exists(path) || path.Equals(ao, StringComparison.Ordinal);
            UnixFileMode mode = File.GetUnixFileMode(path);
            Assert.True(mode.HasFlag(UnixFileMode.OtherRead), $"Others cannot read {path}.");
            Assert.True(!needsExecute || mode.HasFlag(UnixFileMode.OtherExecute), $"Others cannot execute {path}.");
            Assert.False(mode.HasFlag(UnixFileMode.OtherWrite), $"Others can change {path}.");
        });
        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode($"{_root}/etc/ao/secret.key"));

        // The demo also starts the installed program as its etcd and its nodes.
        RunAsOrdinaryUser(ao, "dev", "--once", "--nodes", "2", "--rows", "50", "--dashboard", "off");
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    private static string CommandsOf(string heading)
    {
        string section = Checkout.Read("docs/operate/installing.md").Split("\n## ")
            .Single(text => text.StartsWith($"{heading}\n", StringComparison.Ordinal));
        return string.Concat(ShellBlock.Matches(section).Select(block => block.Groups["commands"].Value));
    }

    private void RunAsOrdinaryUser(string program, params string[] arguments)
    {
        string home = Directory.CreateDirectory(Path.Combine(_root, "user")).FullName;
        var shell = new UserShell(home, ("HOME", home), ("TMPDIR", home));
        if (Environment.IsPrivilegedProcess)
        {
            shell.Run("chown", Nobody, home);
            shell.Run("setpriv", [$"--reuid={Nobody}", $"--regid={Nobody}", "--clear-groups", program, .. arguments]);
        }
        else
        {
            shell.Run(program, arguments);
        }
    }
}
