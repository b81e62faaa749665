namespace ActorOrchestrator.ChangeCapture.Hosting;

/// <summary>The one place where this package chooses the real clock.</summary>
internal static class CaptureDefaults
{
    public static TimeProvider Clock => TimeProvider.System;
}
