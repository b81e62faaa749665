using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.Cli.Commands;

/// <summary><c>--secret-key-file</c>, for members and for verbs that handle passwords of databases.</summary>
internal sealed class SecretKeyOption : Option<string?>
{
    public const string Variable = "AO_SECRET_KEY_FILE";

    public SecretKeyOption()
        : base("--secret-key-file")
    {
        Description = $"File with the key that encrypts database passwords in etcd; or set {Variable}.";
        HelpName = "FILE";
    }

    /// <returns>Null if no file is named.</returns>
    /// <exception cref="CliException">The file is missing, or holds no key.</exception>
    public SecretKey? Read(Call call)
    {
        string? typed = call.Arguments.GetValue(this);
        string file = typed ?? call.Shell.Variable(Variable) ?? "";
        try
        {
            return typed is null && file is ""
                ? null
                : SecretKey.Parse(new FileContext(call.Shell.Folder).ReadText(file));
        }
        catch (Exception wrong) when (wrong is IOException or FormatException)
        {
            // The key itself may have been given in place of its file.
            string why = wrong is FileNotFoundException ? "There is no such file." : wrong.Message;
            throw CliException.Usage(
                "AO-CFG-4132", $"{(typed is null ? Variable : Name)} does not name a key file. {why}",
                "Specify the key file that the members use, or create one with `openssl rand -hex 32 > secret.key`.");
        }
    }
}
