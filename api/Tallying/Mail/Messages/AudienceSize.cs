namespace Actors.Api.Tallying.Mail;

/// <summary>How many attendees a message would reach.</summary>
/// <param name="Attendees">The attendees who have a valid address, or whose buyer has one.</param>
/// <param name="Emails">The number of different addresses.</param>
/// <param name="WithoutAddress">The other attendees, who would get nothing.</param>
public sealed record AudienceSize(int Attendees, int Emails, int WithoutAddress);
