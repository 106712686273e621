namespace Actors.Printing;

/// <summary>The values of <see cref="PrintProgress.Reason"/> for a job that Actors itself has cancelled.</summary>
public static class CancelReasons
{
    /// <summary>The terminal was offline for more than ten minutes while the job waited.</summary>
    public const string TerminalOffline = "terminal-offline";

    /// <summary>The job had not begun 30 minutes after it was sent.</summary>
    public const string TimedOut = "timed-out";

    /// <summary>One of its files was printed again before the job had begun.</summary>
    public const string Replaced = "replaced";
}
