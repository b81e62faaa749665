using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.DataMigration.Configuration.Rules;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: the files that users of DM have are read unchanged, and a task is shown as a file that means the same.
/// Method: all of DM's own tests, with placeholders filled as its scripts do; the refused ones are listed with reasons.
/// </summary>
public sealed partial class DmFilesTests : IDisposable
{
    private static readonly string[] Refused =
    [
        // Its meta names no place; DM refuses it too.
        "dmctl_basic__conf__dm-task7 AO-CFG-4110",
    ];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-dm-files-");

    [GeneratedRegex(
        @"(?<pem>dir-placeholer[\w/.-]+)|(?<mode>task-mode-placeholder)|binlog-pos-placeholder-\d|pos-holder",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Placeholder { get; }

    [Fact]
    public void All_files_are_read_and_only_the_listed_ones_are_refused()
    {
        using var key = ECDsa.Create();
        using X509Certificate2 certificate = new CertificateRequest("CN=test", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));
        File.WriteAllLines(
            Path.Combine(_folder.FullName, "all.pem"),
            [certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem()]);
        string[] files = Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "testdata", "dm-files"), "*.yaml");
        var warnings = new List<string>();

        string[] refused =
        [
            .. from file in files
               from code in Read(file, warnings).Select(error => error.Code).Distinct()
               select $"{Path.GetFileNameWithoutExtension(file)} {code}",
        ];

        Assert.Equal(347, files.Length);
        Assert.Equal(Refused.Order(StringComparer.Ordinal), refused.Order(StringComparer.Ordinal));
        Assert.Contains(warnings, line => line.Contains("enable-relay has no effect: ", StringComparison.Ordinal));
        Assert.DoesNotContain(warnings, line => line.Contains("unknown setting", StringComparison.Ordinal));
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static SourceConfig Server(string id) => new(id, "mysql") { From = new() { Server = new("db") } };

    private static void AssertIsReadAsWritten(TaskConfig task)
    {
        JsonObject file = TaskFileWriter.Write(task);
        DatabaseServer server = task.TargetDatabase.Server!;
        if (server.Password is { } password)
        {
            Assert.Contains(
                TaskFile.Read($"{file}", "shown", new FileContext { IsRemote = true }).Errors,
                error => error.Code is "AO-CFG-4132");
            file["target-database"]!["password"] = password.Reveal();
        }

        if (server.Security?.Key is { } key)
        {
            Assert.DoesNotContain("PRIVATE KEY", $"{file}", StringComparison.Ordinal);
            file["target-database"]!["security"]!["ssl-key-base64"] =
                Convert.ToBase64String(Encoding.UTF8.GetBytes(key.Reveal()));
        }

        Parsed<TaskConfig> again = TaskFile.Read($"{file}", "shown");
        Assert.Empty(again.Errors);
        Assert.Equal(MeaningOf(task), MeaningOf(again.Value!));

        static string MeaningOf(TaskConfig one) => string.Concat(TaskSplitter.Split(one, Server)
            .Select(subtask => JsonSerializer.Serialize(subtask, DmJson.Default.SubtaskConfig)));
    }

    private ImmutableArray<ConfigError> Read(string file, List<string> warnings)
    {
        string text = Placeholder.Replace(File.ReadAllText(file), found =>
            found.Groups["pem"].Success ? "all.pem" : found.Groups["mode"].Success ? "incremental" : "4");
        var context = new FileContext(_folder.FullName);
        if (!text.Contains("target-database", StringComparison.Ordinal))
        {
            Parsed<SourceConfig> source = SourceFile.Read(text, "source.yaml", context);
            Assert.DoesNotContain("PRIVATE KEY", $"{source.Value}", StringComparison.Ordinal);
            warnings.AddRange(source.Value is null ? [] : SourceWarnings.Of(source.Value));
            return source.Errors;
        }

        Parsed<TaskConfig> task = TaskFile.Read(text, "task.yaml", context);
        if (task.Value is null)
        {
            return task.Errors;
        }

        AssertIsReadAsWritten(task.Value);
        Assert.All(TaskSplitter.Split(task.Value, Server), subtask => Assert.NotNull(subtask.To.Server));
        warnings.AddRange(TaskWarnings.Of(task.Value, Server));
        return TaskCheck.Run(task.Value, Server);
    }
}
