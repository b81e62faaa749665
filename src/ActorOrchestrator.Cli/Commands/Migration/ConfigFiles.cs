using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Source and task files that were named on the command line.</summary>
internal static class ConfigFiles
{
    /// <summary>Reads them. All that is wrong with all of them is told at once.</summary>
    /// <param name="call">Whose folder files without one are in.</param>
    /// <param name="key">For passwords that dmctl has encrypted.</param>
    /// <param name="files">As they were typed.</param>
    /// <param name="read">Reads the text of one.</param>
    /// <returns>Each with the folder that it is in.</returns>
    /// <exception cref="CliException">AO-CLI-9130.</exception>
    public static ImmutableArray<(string Folder, T Value)> Read<T>(
        Call call, SecretKey? key, IEnumerable<string> files, Func<string, string, FileContext, Parsed<T>> read)
        where T : class
    {
        (string Folder, Parsed<T> Parsed)[] all =
        [
            .. from file in files
               let path = Path.GetFullPath(file, Path.GetFullPath(call.Shell.Folder))
               let context = new FileContext(Path.GetDirectoryName(path)!) { Variable = call.Shell.Variable, Key = key }
               select (context.Folder,
                   ConfigFile.Read(File.ReadAllBytes(path), file, (text, name) => read(text, name, context))),
        ];
        Check(string.Join(", ", files), [.. all.SelectMany(one => one.Parsed.Errors)]);
        return [.. all.Select(one => (one.Folder, one.Parsed.Value!))];
    }

    /// <summary>Tells all that is wrong with a file, if anything is.</summary>
    /// <exception cref="CliException">AO-CLI-9130.</exception>
    public static void Check(string file, ImmutableArray<ConfigError> errors)
    {
        if (!errors.IsEmpty)
        {
            string count = errors.Length == 1 ? "1 error" : $"{errors.Length} errors";
            throw new CliException(
                "AO-CLI-9130", $"{file} is invalid ({count}).", exit: ExitCodes.Usage,
                details: [.. errors.Select(error => $"{error.Code}  {error.Message} {error.Fix}")]);
        }
    }
}
