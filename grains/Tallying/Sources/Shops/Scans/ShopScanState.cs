namespace Actors.Tallying.Sources;

/// <summary>Where a scan stands in a shop. The values are stored, and two indexes depend on their order.</summary>
internal enum ShopScanState
{
    ToSend = 0,
    ToAnnul = 1,

    /// <summary>The shop has refused the scan for good.</summary>
    Refused = 2,

    /// <summary>The scan is undone here, but stays in the shop until staff delete it there.</summary>
    NotAnnulled = 3,
    Sent = 4,
    Annulled = 5,

    /// <summary>The scan was undone before the shop had confirmed it, or has disappeared from the shop.</summary>
    Absent = 6,
}
