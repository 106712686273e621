namespace Actors.Api.Meetings;

/// <summary>Narrows the list of meetings.</summary>
/// <param name="Running">Whether to list only meetings whose conference is running.</param>
/// <param name="Upcoming">Whether to list only open meetings that start today or later, earliest first.</param>
/// <param name="Mine">Whether to list only meetings that the caller hosts.</param>
internal sealed record MeetingFilter(bool Running = false, bool Upcoming = false, bool Mine = false);
