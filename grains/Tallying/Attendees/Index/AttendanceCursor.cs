namespace Actors.Tallying.Attendees;

/// <summary>
/// A position in the certificate changes and a position in the scan log. The attendee list is built from both.
/// </summary>
/// <param name="Change">The position of a certificate change.</param>
/// <param name="Position">The position of a scan in the scan log.</param>
internal sealed record AttendanceCursor(long Change, long Position);
