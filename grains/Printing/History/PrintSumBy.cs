namespace Actors.Printing;

/// <summary>The grouping of print statistics.</summary>
public enum PrintSumBy
{
    /// <summary>By day in the organisation's time zone. The key is a date such as 2026-11-23.</summary>
    Day = 0,

    /// <summary>By member. The key is the member's ID, or null for files without an owner.</summary>
    Member = 1,

    /// <summary>By terminal. The key is the terminal's ID.</summary>
    Terminal = 2,

    /// <summary>By the sender's group at the time. The key is its ID, 0 for none, or -1 for guests.</summary>
    Group = 3,
}
