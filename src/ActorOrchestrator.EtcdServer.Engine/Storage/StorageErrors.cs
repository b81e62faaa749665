namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Turns what a disk says, and what is found on it, into lines of the catalogue.</summary>
internal static class StorageErrors
{
    /// <summary>The log ends in an incomplete record, which was never acknowledged.</summary>
    public const string TornTail = "AO-RFT-6003";

    /// <summary>A newer version of the server wrote the folder.</summary>
    public const string NewerFormat = "AO-RFT-6007";

    /// <summary>Whether an exception comes from a disk.</summary>
    public static bool IsOfDisk(Exception exception) => exception is IOException or UnauthorizedAccessException;

    /// <summary>The folder or its log cannot be read or written.</summary>
    public static ServerException Of(Exception cause) => new(
        cause switch
        {
            UnauthorizedAccessException => "AO-RFT-6006",
            IOException io when IsFull(io) => "AO-RFT-6004",
            _ => "AO-RFT-6001",
        },
        cause.Message,
        cause);

    /// <summary>A snapshot cannot be written. The member can go on without it.</summary>
    public static ServerException OfSnapshot(Exception cause) => new("AO-RFT-6009", cause.Message, cause);

    /// <summary>A file is not as it was written.</summary>
    public static ServerException Damaged(string path, long offset, string what) =>
        new("AO-RFT-6002", $"{path} at offset {offset}: {what}");

    /// <summary>ENOSPC of POSIX, EDQUOT of Linux and of macOS; ERROR_HANDLE_DISK_FULL and ERROR_DISK_FULL of Windows.
    /// </summary>
    private static bool IsFull(IOException exception) =>
        exception.HResult is 28 or 122 or 69 or unchecked((int)0x80070027) or unchecked((int)0x80070070);
}
