using ActorOrchestrator.MySql;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Says which failures of a server time can heal.</summary>
internal static class SourceFailures
{
    public static string AddressOf(BinlogOptions server) => $"{server.Host}:{server.Port}";

    public static FeedException Of(BinlogException failure, BinlogOptions server)
    {
        string at = AddressOf(server);
        (string code, string reason, bool isFinal) = failure.Kind switch
        {
            _ when failure.ContinuesAt is { } next => (
                "AO-CAP-8113",
                $"{at}: {failure.Detail} All changes before it were sent. Resume the feed with --from {next}.",
                true),
            BinlogErrorKind.LogPurged =>
                ("AO-CAP-8102", $"{at} has purged the binlog that this feed needs. {SourceAdvice.StartOver}", true),
            BinlogErrorKind.ServerIdTaken => (
                "AO-CAP-8106",
                $"Another client reads the binlog of {at} with the server id {server.ServerId}. If this persists, "
                + "set source.server-id.",
                false),

            // It is not final, because a new CA file or connection string does not change the stored feed.
            _ when failure.IsTlsRefusal => (Finding.TlsRefusedCode, $"{at}: {failure.Detail}", false),
            BinlogErrorKind.MissingPrivilege or BinlogErrorKind.BinlogOff or BinlogErrorKind.NotRowFormat
                or BinlogErrorKind.InvalidOptions or BinlogErrorKind.LoginUnsupported =>
                ("AO-CAP-8101", $"{at}: {failure.Detail}", true),
            BinlogErrorKind.ServerError when failure.ServerError is 1142 or 1143 =>
                ("AO-CAP-8101", $"{at}: {failure.Detail}. Grant SELECT, or leave the table out.", true),
            BinlogErrorKind.TooLarge or BinlogErrorKind.Unsupported or BinlogErrorKind.MetadataMissing
                or BinlogErrorKind.InvalidText or BinlogErrorKind.SchemaMismatch =>
                ("AO-CAP-8107", $"{at}: {failure.Detail}", true),
            _ => ("AO-CAP-8104", $"{at}: {failure.Detail}", false),
        };
        return new FeedException(code, reason, isFinal, failure);
    }

    /// <summary>Of all hosts: final only if each is.</summary>
    public static FeedException OfAll(List<FeedException> failures) =>
        failures is [var only] ? only : new FeedException(
        (failures.Find(one => one.Finding.IsTlsRefusal) ?? failures.Find(one => !one.IsFinal) ?? failures[0]).Code,
        string.Join(' ', failures.Select(one => one.Reason)),
        failures.TrueForAll(one => one.IsFinal));
}
