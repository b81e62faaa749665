using System.Text;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Replaces the values of a feed's references by the references, in any text that leaves the feed. Pure.
/// </summary>
/// <remarks>Servers and libraries quote a value in part, truncated or in another case. So it also replaces each word of
/// a value, such as the host of a URL, and any <see cref="RunChars"/> characters in a row. A short value counts only as
/// a whole word, or it would make every message unreadable.</remarks>
internal sealed class Redactor
{
    private const int RunChars = 8;
    private const int MinWordChars = 3;

    private static readonly char[] Separators = [.. " \t\r\n,;:/\\@?&=[]"];

    private readonly ImmutableArray<(string Reference, string Value, string[] Words)> _secrets;

    /// <param name="resolved">The values, by their references as they are written.</param>
    public Redactor(IEnumerable<KeyValuePair<string, string>> resolved) =>
        _secrets = [.. resolved.Select(one => (one.Key, one.Value, WordsOf(one.Value)))];

    public static Redactor None { get; } = new([]);

    public string Redact(string text)
    {
        if (_secrets.IsEmpty)
        {
            return text;
        }

        // Everything is marked before anything is replaced, so that overlapping values leave no remainder.
        string?[] marks = new string?[text.Length];
        foreach ((string reference, string value, string[] words) in _secrets)
        {
            MarkRuns(text, value, reference, marks);
            foreach (string word in words)
            {
                MarkWord(text, word, reference, marks);
            }
        }

        // A reference stands for itself, so a text may be redacted twice.
        foreach ((string reference, _, _) in _secrets)
        {
            MarkRuns(text, reference, reference, marks, reference.Length);
        }

        return Replace(text, marks);
    }

    public Finding Redact(Finding finding) => finding with { Reason = Redact(finding.Reason) };

    /// <summary>Whether it has a value in its message or in that of a cause.</summary>
    public bool IsRevealedBy(Exception failure) => !Redact($"{failure}").Equals($"{failure}", StringComparison.Ordinal);

    /// <summary>A replacement without the cause, whose message cannot be changed.</summary>
    public FeedException Redact(Exception failure) => failure is FeedException known
        ? new FeedException(known.Code, Redact(known.Reason), known.IsFinal)
        {
            Details = [.. known.Details.Select(Redact)],
        }
        : new FeedException("AO-CAP-8305", Redact($"{failure}"));

    private static string[] WordsOf(string value)
    {
        IEnumerable<string> words = value.Split(Separators)
            .Where(word => word.Length >= MinWordChars && word is not ("http" or "https"));

        // As the host of a URL, 12345678 is shown as 0.188.97.78, and a non-ASCII name in Punycode.
        IEnumerable<string> hosts = value.Split(',', StringSplitOptions.TrimEntries).Select(HostOf);
        return [.. words.Concat(hosts).Append(value.Trim()).Where(word => word is not "")
            .Distinct(StringComparer.OrdinalIgnoreCase)];
    }

    private static string HostOf(string text)
    {
        string url = text.Contains("://", StringComparison.Ordinal) ? text : $"http://{text}";
        try
        {
            return Uri.TryCreate(url, UriKind.Absolute, out Uri? parsed) ? parsed.IdnHost : "";
        }
        catch (UriFormatException)
        {
            // What has no form as a host cannot be shown in that form.
            return "";
        }
    }

    private static void MarkRuns(string text, string value, string reference, string?[] marks, int length = RunChars)
    {
        for (int at = 0; at + length <= text.Length; at++)
        {
            if (value.AsSpan().Contains(text.AsSpan(at, length), StringComparison.OrdinalIgnoreCase))
            {
                Array.Fill(marks, reference, at, length);
            }
        }
    }

    private static void MarkWord(string text, string word, string reference, string?[] marks)
    {
        int at = text.IndexOf(word, StringComparison.OrdinalIgnoreCase);
        while (at >= 0)
        {
            int end = at + word.Length;
            bool beginsWord = at is 0 || !char.IsLetterOrDigit(text[at - 1]);
            bool endsWord = end == text.Length || !char.IsLetterOrDigit(text[end]);
            if (beginsWord && endsWord)
            {
                Array.Fill(marks, reference, at, word.Length);
            }

            at = text.IndexOf(word, at + 1, StringComparison.OrdinalIgnoreCase);
        }
    }

    private static string Replace(string text, string?[] marks)
    {
        var redacted = new StringBuilder();
        for (int at = 0; at < text.Length; at++)
        {
            if (marks[at] is not { } reference)
            {
                redacted.Append(text[at]);
            }
            else if (at is 0 || !reference.Equals(marks[at - 1], StringComparison.Ordinal))
            {
                redacted.Append(reference);
            }
        }

        return redacted.ToString();
    }
}
