namespace Actors.Tallying.Sources;

/// <summary>A change to a sign-up's answers, or to their disclosure, that scanners have yet to fetch.</summary>
/// <param name="Id">The ID of the sign-up.</param>
/// <param name="Change">Tells it from a later change of the same sign-up.</param>
internal sealed record AnswerChange(Guid Id, string Campaign, Guid Booking, Guid Change);
