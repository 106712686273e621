namespace Actors.Api.Notifications;

/// <summary>A later last day for a repeated message.</summary>
/// <param name="Except">The days to leave out.</param>
internal sealed record SeriesExtension(string SeriesId, DateOnly LastDay, IReadOnlyCollection<DateOnly> Except);
