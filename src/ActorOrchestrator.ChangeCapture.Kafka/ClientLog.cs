using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>What a client of librdkafka says beside its answers, which tells more than a time-out does.</summary>
internal sealed class ClientLog(ClientOptions options)
{
    private volatile string _last = "";
    private volatile Error? _fatal;
    private volatile bool _wasAnswered;
    private volatile string? _refusedLogin;
    private volatile string? _firstOfTransaction;

    /// <summary>Takes the time for which a broker throttles the client, on the thread that polls.</summary>
    public Action<TimeSpan> Throttled { get; set; } = static _ => { };

    /// <summary>After which the client sends nothing any more.</summary>
    public Error? Fatal => _fatal;

    /// <summary>Why the brokers have refused the login since they last took messages; null if they have not.</summary>
    public string? RefusedLogin => _refusedLogin;

    /// <summary>What has made the transaction fail; null if it has not. Each later call only finds it in an invalid
    /// state.</summary>
    public string? FirstOfTransaction => _firstOfTransaction;

    /// <summary>What went wrong with a connection last, and what may help, after a space; or nothing.</summary>
    public string Hint => _last is not "" and var last
        ? $" {last.TrimEnd('.')}." + (!options.HasProtocol && !_wasAnswered && IsClosedByBroker(last)
            ? " If the listener requires TLS or authentication, set sink.security.protocol to SSL, SASL_SSL or "
                + "SASL_PLAINTEXT."
            : "")
        : "";

    /// <exception cref="SinkException">An option is invalid.</exception>
    public static T Build<T>(Func<T> build)
    {
        try
        {
            return build();
        }
        catch (Exception wrong) when (wrong is ArgumentException or InvalidOperationException)
        {
            throw new SinkException(
                wrong.Message.Contains("No provider for SASL mechanism GSSAPI", StringComparison.Ordinal)
                    ? "Kerberos (GSSAPI, the default of sink.sasl.mechanism) needs libsasl2.so.3, which was not found. "
                        + "Install Cyrus SASL with its GSSAPI module; on Debian and Ubuntu, also link that name to "
                        + "libsasl2.so.2. Then restart the capture. For a password, set sink.sasl.mechanism."
                    : $"The Kafka client rejected its options: {wrong.Message}",
                isFinal: true, wrong);
        }
    }

    public void Take(Error error)
    {
        _fatal ??= error.IsFatal ? error : null;
        _refusedLogin = error.Code is ErrorCode.Local_Authentication ? error.Reason : _refusedLogin;
        _last = error.Code is ErrorCode.Local_AllBrokersDown ? _last : error.Reason;
    }

    /// <summary>A connection that the broker closes is only an information to librdkafka.</summary>
    public void Take(LogMessage line)
    {
        if (line.Facility is "FAIL" || line.Level <= SyslogLevel.Error)
        {
            // Without the name of the thread.
            _last = line.Message.Split("]: ", 2)[^1];
            _firstOfTransaction ??= line.Facility is "TXNERR" ? _last : null;
        }
    }

    /// <summary>The brokers have taken messages, so earlier errors are over, and the options fit the listener.
    /// </summary>
    public void Answered() => (_last, _refusedLogin, _wasAnswered) = ("", null, true);

    private static bool IsClosedByBroker(string line) =>
        line.Contains("Disconnected", StringComparison.OrdinalIgnoreCase)
        || line.Contains("Invalid response size", StringComparison.OrdinalIgnoreCase);
}
