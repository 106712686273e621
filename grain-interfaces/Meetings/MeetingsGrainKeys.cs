namespace Actors.Meetings;

/// <summary>Returns references to the meeting grains. See <see cref="GrainKeys"/> for the key format.</summary>
public static class MeetingsGrainKeys
{
    public static IMeetingGrain GetMeetingGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrainCached<IMeetingGrain>($"meeting:{id:D}");

    public static IHandOverGrain GetHandOverGrain(this IGrainFactory grains) =>
        grains.GetGrainCached<IHandOverGrain>("hand-over:all");

    public static IWaitingRoomGrain GetWaitingRoomGrain(this IGrainFactory grains) =>
        grains.GetGrainCached<IWaitingRoomGrain>("waiting-room:all");

    /// <summary>Returns a grain that tests the BigBlueButton servers.</summary>
    public static IBbbProbeGrain GetBbbProbeGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrainCached<IBbbProbeGrain>($"probe:{id:N}");

    /// <summary>Gets a BigBlueButton server by its configured name.</summary>
    public static IBbbServerGrain GetBbbServerGrain(this IGrainFactory grains, string name) =>
        grains.GetGrainCached<IBbbServerGrain>("bbb-server:" + name);

    public static ISampleRoomGrain GetSampleRoomGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrainCached<ISampleRoomGrain>("sample-room:" + slug);
}
