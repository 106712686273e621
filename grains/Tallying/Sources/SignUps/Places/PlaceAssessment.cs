namespace Actors.Tallying.Sources;

/// <summary>Whether a party may have places, regardless of how many are free.</summary>
/// <param name="Wanted">Its claim, without the names that already have a place.</param>
/// <param name="Refusal">Why it may have none, or null if it may.</param>
internal readonly record struct PlaceAssessment(PlaceClaim Wanted, ConfirmSignUpStatus? Refusal);
