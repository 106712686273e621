namespace Actors.Meetings;

/// <summary>A person in a list of hosts.</summary>
/// <param name="Key">See <see cref="MeetingHost.Key"/>.</param>
public sealed record HostChoice(string Key, string Name);
