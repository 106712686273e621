namespace Actors.Privacy;

/// <summary>A part of a record whose erasure keeps failing, such as one of an attendee's certificates.</summary>
/// <param name="Id">The ID by which stores ask <see cref="WithheldRecords"/> for the part.</param>
/// <param name="Grain">The grain that serves the part. It takes only the calls of the erasure.</param>
public sealed record WithheldPart(string Id, GrainId Grain);
