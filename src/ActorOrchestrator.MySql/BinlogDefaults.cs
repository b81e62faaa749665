namespace ActorOrchestrator.MySql;

/// <summary>The one place where the client chooses the real clock.</summary>
internal static class BinlogDefaults
{
    public static TimeProvider ClockOf(BinlogOptions options) => options.Clock ?? TimeProvider.System;
}
