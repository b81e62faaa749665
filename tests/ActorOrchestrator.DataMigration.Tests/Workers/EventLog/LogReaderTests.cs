using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: each line is read once it is whole, and who wrote a wrong one learns where it is.
/// Method: files in memory that grow between two looks.
/// </summary>
public sealed class LogReaderTests
{
    private readonly MemoryFiles _files = new();
    private readonly LogReader _reader;

    public LogReaderTests() => _reader = new LogReader(_files, "log");

    [Fact]
    public void A_line_without_its_end_is_not_read_yet()
    {
        Assert.Null(_reader.Next());
        _files.Append("log/1.jsonl", "# a comment\n\n{\"op\":\"heart");
        Assert.Null(_reader.Next());
        _files.Append("log/1.jsonl", "beat\",\"ts\":5}");
        Assert.Null(_reader.Next());
        _files.Append("log/1.jsonl", "\n");

        Assert.Equal(new LogEvent.Heartbeat(new("1.jsonl", 13), new("1.jsonl", 39), 5), _reader.Next());
        Assert.Null(_reader.Next());
        Assert.Equal((39, 39), _reader.Progress());
    }

    [Fact]
    public void Files_follow_each_other_by_name()
    {
        _files.Append("log/000010.jsonl", "{\"op\":\"commit\"}\n");
        _files.Append("log/000009.jsonl", "{\"op\":\"begin\"}\n{\"op\":\"rotate\"}\n");
        _files.Append("log/notes.txt", "not a valid event");

        Assert.IsType<LogEvent.TransactionBegin>(_reader.Next());
        Assert.IsType<LogEvent.Heartbeat>(_reader.Next());
        LogPosition end = Assert.IsType<LogEvent.TransactionEnd>(_reader.Next()).End;
        Assert.Null(_reader.Next());
        Assert.Equal("000010.jsonl:16", $"{end}");

        _reader.Seek(LogPosition.Parse("000009.jsonl:15"));
        Assert.IsType<LogEvent.Heartbeat>(_reader.Next());
    }

    [Fact]
    public void Lines_longer_than_the_buffer_are_lines()
    {
        string text = new('x', 200_000);
        _files.Append("log/1.jsonl", $"{{\"table\":\"a.b\",\"row\":{{\"c\":\"{text}\"}}}}\n{{\"op\":\"begin\"}}\n");

        var row = Assert.IsType<LogEvent.Row>(_reader.Next());

        Assert.Equal($"\"{text}\"", row.Values!.Value.Values.Single());
        Assert.IsType<LogEvent.TransactionBegin>(_reader.Next());
    }

    [Theory]
    [InlineData("{\"op\":\"insert\",\"table\":\"a.b\",\"row\":{\"c\":[1]}}", 41)]
    [InlineData("{\"op\":\"insert\",\"table\":\"ab\",\"row\":{\"c\":1}}", 24)]
    [InlineData("{\"op\":\"begin\",}", 15)]
    [InlineData("{\"op\":\"begin\"} {}", 16)]
    [InlineData("{\"op\":\"insert\"}", 1)]
    [InlineData("[]", 1)]
    public void A_wrong_line_is_named_with_file_line_and_column(string line, int column)
    {
        _files.Append("log/1.jsonl", $"{{\"op\":\"begin\"}}\n# comment\n{line}\n");
        _reader.Next();

        RunnerException wrong = Assert.Throws<RunnerException>(() => _reader.Next());

        Assert.Equal("AO-WRK-4212", wrong.Code);
        Assert.StartsWith($"log/1.jsonl, line 3, column {column}: ", wrong.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Bytes_that_are_no_text_are_an_error()
    {
        _files.Write("log/1.jsonl", 0, [.. "{\"table\":\"a.b\",\"row\":{\"c\":\""u8, 0xff, .. "\"}}\n"u8]);

        Assert.Equal("AO-WRK-4212", Assert.Throws<RunnerException>(() => _reader.Next()).Code);
    }

    [Fact]
    public void A_last_line_without_its_end_is_a_line_when_nothing_can_follow()
    {
        _files.Append("log/1.jsonl", "{\"op\":\"begin\"}\n{\"op\":\"commit\"}");
        _reader.Next();
        Assert.Null(_reader.Next());
        Assert.Equal(15, _reader.Unfinished);
        _files.Append("log/2.jsonl", "{\"op\":\"rotate\"}");

        Assert.Equal("1.jsonl:30", $"{Assert.IsType<LogEvent.TransactionEnd>(_reader.Next()).End}");
        Assert.Null(_reader.Next());

        var dump = new LogReader(_files, "log", "dump");
        Assert.Equal(3, Enumerable.Range(0, 4).Count(_ => dump.Next() is not null));
        Assert.Equal((45, 45), dump.Progress());
    }

    [Fact]
    public void A_torn_line_is_an_error_when_another_file_follows()
    {
        _files.Append("log/1.jsonl", "{\"op\"");
        Assert.Null(_reader.Next());
        _files.Append("log/2.jsonl", "");

        RunnerException torn = Assert.Throws<RunnerException>(() => _reader.Next());
        Assert.Contains("in the middle of this line", torn.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{'op':'begin'}\r\n{'op':'commit'}\r\n", "")]
    [InlineData("\ufeff{'op':'begin'}\n\ufeff{'op':'commit'}\n", "")]
    [InlineData("{'op':'begin'}\r{'op':'commit'}\r", "line 1, column 1: Its lines end with CR alone.")]
    public void Other_ends_of_lines_and_marks_are_read_or_refused(string text, string problem)
    {
        _files.Append("log/1.jsonl", text.Replace('\'', '"'));

        if (problem is "")
        {
            Assert.IsType<LogEvent.TransactionBegin>(_reader.Next());
            Assert.IsType<LogEvent.TransactionEnd>(_reader.Next());
            Assert.Null(_reader.Next());
        }
        else
        {
            string reason = Assert.Throws<RunnerException>(() => _reader.Next()).Reason;
            Assert.Contains(problem, reason, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void UTF_16_is_refused_by_its_name(bool hasMark)
    {
        byte[] text = System.Text.Encoding.Unicode.GetBytes((hasMark ? "\ufeff" : "") + "{\"op\":\"begin\"}\n");
        _files.Write("log/1.jsonl", 0, text);

        string reason = Assert.Throws<RunnerException>(() => _reader.Next()).Reason;
        Assert.Contains("UTF-16", reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_that_is_gone_or_cut_is_missed()
    {
        _files.Append("log/1.jsonl", "{\"op\":\"begin\"}\n");
        _reader.Next();
        _files.Write("log/1.jsonl", 3, []);
        string cut = Assert.Throws<RunnerException>(() => _reader.Next()).Code;
        _files.Delete("log");
        string gone = Assert.Throws<RunnerException>(() => _reader.Next()).Code;

        Assert.Equal(("AO-WRK-4214", "AO-WRK-4214"), (cut, gone));
    }
}
