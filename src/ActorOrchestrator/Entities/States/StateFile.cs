using System.Text;
using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Entities.States;

/// <summary>The file of an import. It is read from its start for each pass, one line at a time.</summary>
/// <param name="file">Must be able to seek.</param>
/// <param name="isAsExported">See <see cref="LineForm.AsExported"/>.</param>
internal sealed class StateFile(Stream file, bool isAsExported)
{
    // Enough for the largest state in base64, with its id.
    private const int MaxLineLength = 2 * StoredValues.MaxCheckpointBytes;

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Checks all that needs no host.</summary>
    /// <returns>The number of states.</returns>
    /// <inheritdoc cref="ReadLines" path="/exception"/>
    public int Check(CancellationToken cancel)
    {
        HashSet<string> ids = new(StringComparer.Ordinal);
        foreach (StateLine line in ReadLines())
        {
            cancel.ThrowIfCancellationRequested();
            if (!ids.Add(line.Id))
            {
                throw new FormatException($"Line {line.Number} repeats the id {line.Id} of an earlier line.");
            }
        }

        return ids.Count;
    }

    /// <exception cref="FormatException">A line is not valid.</exception>
    /// <exception cref="DecoderFallbackException">The file is not UTF-8.</exception>
    public IEnumerable<StateLine> ReadLines()
    {
        file.Position = 0;
        using var reader = new StreamReader(file, Utf8, leaveOpen: true);
        for (int number = 1; reader.Peek() >= 0; number++)
        {
            if (ReadLine(reader, number) is { } line)
            {
                yield return line;
            }
        }
    }

    // StreamReader.ReadLine would take a line of any length into memory.
    private static string ReadText(StreamReader reader)
    {
        var text = new StringBuilder();
        int next = reader.Read();
        for (; next is not (-1 or '\n' or '\r'); next = reader.Read())
        {
            if (text.Length == MaxLineLength)
            {
                throw StateLines.Misshapen(
                    $"It has more than {MaxLineLength} characters, and a state may have up to "
                    + $"{StoredValues.MaxCheckpointBytes} bytes.");
            }

            text.Append((char)next);
        }

        if (next is '\r' && reader.Peek() is '\n')
        {
            _ = reader.Read();
        }

        return text.ToString();
    }

    /// <returns>Null for a blank line.</returns>
    private StateLine? ReadLine(StreamReader reader, int number)
    {
        try
        {
            string text = ReadText(reader);
            if (string.IsNullOrWhiteSpace(text))
            {
                return null;
            }

            (string id, ImportedState state) = StateLines.Parse(text);
            return new StateLine(number, id, isAsExported ? state with { Form = LineForm.AsExported } : state);
        }
        catch (FormatException wrong)
        {
            throw new FormatException($"Line {number} is not valid. {wrong.Message}", wrong);
        }
    }
}

/// <param name="Number">From 1.</param>
internal sealed record StateLine(int Number, string Id, ImportedState State);
