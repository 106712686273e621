namespace Actors.SystemKit;

/// <summary>Makes up the scans of one simulated door.</summary>
internal interface IScanSource
{
    /// <summary>Returns the new scans for the next request. There is at least one, and all have one reader.</summary>
    SimulatedScan[] GetNextScans();

    /// <summary>Returns whether a reader has made scans that <see cref="GetNextScans"/> has not returned yet.</summary>
    bool HasBacklog(Guid reader);
}
