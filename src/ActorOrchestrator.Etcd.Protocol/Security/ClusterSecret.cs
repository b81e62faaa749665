using System.Text;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>The file with the secret from which a process derives its certificates, its API token and the key for
/// stored passwords. It is read for each use, so replacing it needs no restart. Thread-safe.</summary>
internal sealed partial class ClusterSecret
{
    /// <summary>The environment variable, and the setting of a host, that names the file.</summary>
    public const string Setting = "AO_SECRET_KEY_FILE";

    public const string HowToShare = "Run `ao secret create secret.key` once, copy the file to every machine with the "
        + $"mode 600, and set {Setting} to its path.";

    private const int MaxFileChars = 4096;
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>How often a process with open connections looks for a change of the file.</summary>
    public static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    // A user without a writable home folder still gets a private store, which only this process can reach.
    private static readonly Lazy<string> ProcessSecret = new(SecretRing.NewText);

    private readonly Lock _gate = new();
    private readonly ILogger _log;
    private string? _text;
    private string? _problem;
    private SecretRing? _ring;

    public ClusterSecret(string path, bool isShared, ILogger? log)
    {
        Path = path;
        IsShared = isShared;
        _log = new EscapingLogger(log ?? NullLogger.Instance);
    }

    /// <summary>A full path; empty for a user without a home folder.</summary>
    public string Path { get; }

    /// <summary>Whether someone has named the file. Otherwise it is the user's own, which other machines lack.
    /// </summary>
    public bool IsShared { get; }

    /// <summary>Whether the last read found no file and could not create one, so the secret ends with this process.
    /// </summary>
    public bool IsTemporary { get; private set; }

    /// <summary>The user's own file, beside the profile of <c>ao</c>; empty without a home folder.</summary>
    public static string UserFile
    {
        get
        {
            string home = Environment.GetFolderPath(
                Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);
            string? folder = Environment.GetEnvironmentVariable("XDG_CONFIG_HOME");
            if (string.IsNullOrEmpty(folder) && home is not "")
            {
                folder = System.IO.Path.Combine(home, ".config");
            }

            return string.IsNullOrEmpty(folder) ? "" : System.IO.Path.GetFullPath($"{folder}/ao/secret.key");
        }
    }

    /// <summary>Chooses the file, without reading it.</summary>
    /// <param name="file">Null or empty for the one that the environment names, or else the user's own.</param>
    /// <param name="log">Is told if the file becomes unusable later.</param>
    public static ClusterSecret Find(string? file = null, ILogger? log = null)
    {
        string? named = string.IsNullOrEmpty(file) ? Environment.GetEnvironmentVariable(Setting) : file;
        return string.IsNullOrEmpty(named)
            ? new ClusterSecret(UserFile, isShared: false, log)
            : new ClusterSecret(System.IO.Path.GetFullPath(named), isShared: true, log);
    }

    /// <summary>Writes a file that only its owner can read. Nobody sees it incomplete.</summary>
    /// <exception cref="IOException">It exists and must not be replaced, or it cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">It may not be written.</exception>
    public static void WritePrivate(string path, string text, bool overwrite)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            Options = FileOptions.WriteThrough,
        };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OwnerOnly;
        }

        string temporary = $"{path}.{System.IO.Path.GetRandomFileName()}";
        using (var file = new FileStream(temporary, options))
        {
            file.Write(Encoding.ASCII.GetBytes(text));
        }

        try
        {
            if (overwrite || !TryLink(path, temporary))
            {
                File.Move(temporary, path, overwrite);
            }
        }
        finally
        {
            File.Delete(temporary);
        }
    }

    /// <summary>The same file, for a host that logs its changes.</summary>
    public ClusterSecret WithLog(ILogger log) => new(Path, IsShared, log);

    /// <summary>The secrets that the file has now. The first read creates the user's own file if it is missing.
    /// </summary>
    /// <remarks>A file that has become unusable, as while someone edits it, leaves the last good secrets in force.
    /// </remarks>
    /// <exception cref="IOException">The file has never been usable; the message says why.</exception>
    public SecretRing Read()
    {
        lock (_gate)
        {
            string? problem = TryRefresh();
            if (_ring is null)
            {
                throw new IOException(problem);
            }

            if (problem is not null && !problem.Equals(_problem, StringComparison.Ordinal))
            {
                Unusable(_log, "AO-SRV-7209", problem);
            }

            _problem = problem;
            return _ring;
        }
    }

    // On Unix, File.Move looks for the target and then renames, so two first processes could replace each other's
    // secret. A link fails if its name exists.
    private static bool TryLink(string path, string target)
    {
        try
        {
            File.CreateHardLink(path, target);
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException && !File.Exists(path))
        {
            return false; // Some file systems have no hard links.
        }
    }

    /// <returns>Why the file is unusable; null if it is usable.</returns>
    private string? TryRefresh()
    {
        try
        {
            // A file that has disappeared is not created again, since passwords may be stored with its secret.
            IsTemporary = !IsShared && (_ring is null || IsTemporary) && !File.Exists(Path) && !TryCreate();
            (string text, bool isExposed) = IsTemporary ? (ProcessSecret.Value, false) : ReadFile();
            if (isExposed)
            {
                KeepOnly(SecretRing.Parse(text));
                throw new IOException(
                    $"Every user of this machine has access to it. Run `chmod 600 {Path}`, and replace the secret if "
                    + "someone may have read it. On Kubernetes, set defaultMode: 0440 on its volume, and an fsGroup.");
            }

            Use(text);
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or FormatException)
        {
            return Describe(failure);
        }
    }

    private void Use(string text)
    {
        if (!text.Equals(_text, StringComparison.Ordinal))
        {
            var ring = SecretRing.Parse(text);
            LogChange(ring);
            (_ring, _text) = (ring, text);
        }
    }

    // Someone may end a leaked secret with a file that has the wrong mode. That file adds no secret, but the leaked one
    // must not stay in force because of it.
    private void KeepOnly(SecretRing listed)
    {
        string[] known = [.. _ring?.Secrets.Select(Convert.ToHexString) ?? []];
        string[] kept = [.. known.Intersect(listed.Secrets.Select(Convert.ToHexString), StringComparer.Ordinal)];
        if (kept.Length > 0 && kept.Length < known.Length)
        {
            Use(string.Join('\n', kept));
        }
    }

    private void LogChange(SecretRing next)
    {
        if (_ring is null)
        {
            return;
        }

        string ids = string.Join(", ", next.Secrets.Select(SecretRing.IdOf));
        Changed(_log, Path, next.Id, ids);
        if (!ids.Contains(_ring.Id, StringComparison.Ordinal))
        {
            Dropped(_log, "AO-SRV-7209", Path, _ring.Id);
        }
    }

    private bool TryCreate()
    {
        if (Path is "")
        {
            return false;
        }

        try
        {
            Directory.CreateDirectory(System.IO.Path.GetDirectoryName(Path)!);
            WritePrivate(Path, SecretRing.NewText(), overwrite: false);
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return File.Exists(Path); // Another process may have created it first.
        }
    }

    // The group may have access, because that is how Kubernetes and systemd give a file to a service.
    private (string Text, bool IsExposed) ReadFile()
    {
        const UnixFileMode OfOthers = UnixFileMode.OtherRead | UnixFileMode.OtherWrite;
        using FileStream file = File.OpenRead(Path);
        using var reader = new StreamReader(file);
        Span<char> text = stackalloc char[MaxFileChars];
        bool isExposed = !OperatingSystem.IsWindows()
            && (File.GetUnixFileMode(file.SafeFileHandle) & OfOthers) is not UnixFileMode.None;
        return (new string(text[..reader.ReadBlock(text)]), isExposed);
    }

    private string Describe(Exception failure)
    {
        // Someone may have given the secret in place of its file, and messages end in logs.
        if (SecretRing.Resembles(System.IO.Path.GetFileName(Path)) && !File.Exists(Path))
        {
            return $"{Setting} and --secret-key-file take the path of a file, not the secret itself.";
        }

        bool isMissing = failure is FileNotFoundException or DirectoryNotFoundException || Directory.Exists(Path);
        return $"The cluster secret {Path} cannot be used. {(isMissing ? "There is no such file." : failure.Message)}";
    }

    [LoggerMessage(7209, LogLevel.Warning, "{Code} {Problem} The last good secret stays in force.")]
    private static partial void Unusable(ILogger log, string code, string problem);

    [LoggerMessage(7218, LogLevel.Information, "The cluster secret {File} has changed: using {Id}, accepting {Ids}.")]
    private static partial void Changed(ILogger log, string file, string id, string ids);

    [LoggerMessage(
        7219, LogLevel.Warning,
        "{Code} {File} no longer has the secret {Id}. If `ao secret show` lists passwords for it, add it again.")]
    private static partial void Dropped(ILogger log, string code, string file, string id);
}
