namespace Actors.Meetings;

/// <summary>Chooses the client for a BigBlueButton server. Calls to a real one never touch the simulator.</summary>
internal sealed class BbbApiProvider(IBbbApi real, IGrainFactory grains)
{
    public IBbbApi For(string server) => SampleIds.IsSample(server) ? new SampleBbb(grains) : real;
}
