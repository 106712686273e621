namespace Actors.Api.Tallying.Attendees;

/// <summary>What an online reader would answer if a certificate were scanned for entry. Nothing is recorded.</summary>
/// <param name="Answer">The answer: <c>admitted</c>, or a refusal such as <c>wrong-type</c>.</param>
/// <param name="Explanation">The reason for the answer, in plain words.</param>
/// <param name="Zone">The ID of the zone.</param>
/// <param name="At">The time of the simulated scan.</param>
public sealed record AdmissionCheck(bool Admitted, string Answer, string Explanation, string Zone, DateTimeOffset At);
