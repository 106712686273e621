using Actors.Operations;

namespace Actors.Meetings;

/// <summary>
/// Tests the connections to BigBlueButton from the silo that hosts this grain. The grain is stateless, so any key can
/// be used.
/// </summary>
[Alias("actors.meetings.probe")]
public interface IBbbProbeGrain : IGrainWithStringKey
{
    /// <summary>Checks that each BigBlueButton server is reachable and accepts its secret.</summary>
    [Alias("test-bbb"), ResponseTimeout("00:00:40"), AtMostOnce]
    Task<ImmutableArray<Finding>> TestBbbAsync();
}
