using System.IO.Hashing;
using System.Text;
using System.Text.Json;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Hashes a JSON document by what it means: MySQL sorts its members and rewrites its blanks and numbers,
/// where MariaDB keeps the text.</summary>
internal static class DocumentForm
{
    private static readonly JsonDocumentOptions Options = new() { MaxDepth = 128 };

    /// <param name="text">In UTF-8; null for NULL.</param>
    public static ulong Hash(byte[]? text)
    {
        if (text is null)
        {
            return 0;
        }

        try
        {
            using var document = JsonDocument.Parse(text, Options);
            return XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(Of(document.RootElement)));
        }
        catch (Exception wrong) when (wrong is JsonException or InvalidOperationException)
        {
            // A text that is no document equals only itself.
            return XxHash3.HashToUInt64(text, seed: 1);
        }
    }

    private static string Of(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => "{" + string.Join(',', value.EnumerateObject()
            .OrderBy(member => member.Name, StringComparer.Ordinal)
            .Select(member => $"{JsonText.Of(member.Name)}:{Of(member.Value)}")) + "}",
        JsonValueKind.Array => $"[{string.Join(',', value.EnumerateArray().Select(Of))}]",
        JsonValueKind.String => JsonText.Of(value.GetString()!),
        JsonValueKind.Number when SqlNumber.TryParse(value.GetRawText(), out SqlNumber number) => $"{number.Trim()}",
        _ => value.GetRawText(),
    };
}
