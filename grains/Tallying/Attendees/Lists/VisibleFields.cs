namespace Actors.Tallying.Attendees;

/// <summary>
/// What the desk or a reader searches besides the names of the holder and the buyer. Other fields are not searched,
/// because a match would reveal them.
/// </summary>
/// <param name="IncludesData">Whether the caller sees all fields of the QR code, as a reader does.</param>
public sealed record VisibleFields(ShownDetails Details, bool IncludesData = false);
