namespace Actors.Permits;

/// <summary>What a figure counts. The numbers are stored in <c>permit_total</c>: never renumber them.</summary>
/// <remarks>
/// An erased or expired dossier leaves its part of a month's figures there, under the month's first day. Its decision
/// is in <c>permit_removed_count</c> instead, with the nationality that the monthly report needs.
/// </remarks>
internal enum Measure
{
    Submitted = 1,
    Accepted = 2,
    Refused = 3,
    Dismissed = 4,

    /// <summary>Undecided dossiers at the end of a period. The bucket is an index of <see cref="AgeBand.All"/>.</summary>
    Backlog = 5,

    /// <summary>Decisions. The bucket is their delay in tenths of a day, or <see cref="FigureRules.NoDelay"/>.</summary>
    Delay = 6,

    /// <summary>Permits that staff have entered or imported.</summary>
    Issued = 7,

    Renewed = 8,

    /// <summary>Public checks and wardens' lookups, stored for each day.</summary>
    Checked = 9,

    /// <summary>Observed, and stored for each day on which it changes.</summary>
    OpenAlerts = 10,

    /// <summary>The permits that are due for renewal. Observed, and stored for each day on which it changes.</summary>
    Expiring = 11,

    /// <summary>Not a figure. It has at most one row: the last day without counted renewals and checks.</summary>
    UncountedUntil = 12,
}
