namespace Actors.Printing;

/// <summary>The values of <see cref="PrintProgress.Reason"/> for a print that Actors has cancelled or refused.</summary>
public static class CancelReasons
{
    /// <summary>The terminal was offline for more than ten minutes while the job waited.</summary>
    public const string TerminalOffline = "terminal-offline";

    /// <summary>The job had not begun 30 minutes after it was sent.</summary>
    public const string TimedOut = "timed-out";

    /// <summary>One of its files was printed again while the job was waiting or paused.</summary>
    public const string Replaced = "replaced";

    /// <summary>The file was deleted or has expired.</summary>
    public const string Deleted = "deleted";

    /// <summary>A print-api terminal looked up the PIN, and did not download the file.</summary>
    public const string NotDownloaded = "not-downloaded";

    /// <summary>The print needs more sheets than its owner has left.</summary>
    public const string OverLimit = "over-limit";

    /// <summary>The print needs more sheets than one file may have, because the printer is single-sided.</summary>
    public const string TooManySheets = "too-many-sheets";

    public const string GuestPrintingOff = "guest-printing-off";

    public const string MembershipEnded = "membership-ended";
}
