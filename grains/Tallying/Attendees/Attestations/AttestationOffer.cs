namespace Actors.Tallying.Attendees;

/// <summary>What a ticket's page says about its attestation: that it is there, why it is not, or nothing.</summary>
/// <param name="AttendedDates">For <see cref="AttestationObstacle.TooFewDates"/>, the person's number of dates.</param>
/// <param name="RequiredDates">For the same obstacle, the number that the organiser requires.</param>
public sealed record AttestationOffer(
    Attestation? Attestation = null,
    AttestationObstacle? Obstacle = null,
    int AttendedDates = 0,
    int RequiredDates = 0
)
{
    public static AttestationOffer None { get; } = new();

    /// <inheritdoc cref="Attestation.CompleteFrom"/>
    public DateOnly? CompleteFrom { get; init; }
}
