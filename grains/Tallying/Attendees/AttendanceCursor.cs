namespace Actors.Tallying;

/// <summary>A position in each of the two sources of the attendee list.</summary>
/// <param name="Change">The position of a certificate change.</param>
/// <param name="Position">The position of a scan in the scan log.</param>
internal sealed record AttendanceCursor(long Change, long Position);
