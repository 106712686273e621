namespace Actors.Storage;

/// <summary>The locks that serialize writes on PostgreSQL. See <see cref="Tables.AdvisoryLockSql"/>.</summary>
/// <remarks>
/// All modules share one range of numbers, so the locks are listed here. Never change or reuse a number, because the
/// processes of a cluster must agree on it.
/// </remarks>
public enum AdvisoryLock
{
    /// <summary>The creation of an installation's first API key.</summary>
    FirstToken = 1,

    /// <summary>The writes that replace or delete Printing's members.</summary>
    PrintMembers = 2,

    /// <summary>The tables that are derived from the scan log, such as the attendee list.</summary>
    TallyLists = 10,

    /// <summary>Every write to Tallying's outbox.</summary>
    TallyOutbox = 11,

    /// <summary>The limit on the number of webhooks.</summary>
    Webhooks = 16,

    /// <summary>The limit on the number of printers.</summary>
    Printers = 20,

    /// <summary>The limit on a scanner's walk-ins.</summary>
    WalkIns = 29,

    /// <summary>The limits on the codes that Printing sends by email.</summary>
    PrintMailCodes = 36,

    /// <summary>The limit on the sign-up emails to one mailbox.</summary>
    MailboxQuotas = 47,

    /// <summary>The topics of notifications, and their scheduled messages.</summary>
    Topics = 99,

    /// <summary>The changes to prints that are in the totals.</summary>
    PrintTotals = 660,

    /// <summary>The sweep for unreached users, whose runs would lock the same rows in different orders.</summary>
    UnreachedUsers = 740,

    /// <summary>The writes of many permits or expiry reminders, which would lock rows in different orders.</summary>
    PermitsAndReminders = 860,

    /// <summary>The history of the status page, which every API process writes.</summary>
    FindingPeriods = 940,

    /// <summary>The staff accounts and their passkeys.</summary>
    StaffAccounts = 3600,
}
